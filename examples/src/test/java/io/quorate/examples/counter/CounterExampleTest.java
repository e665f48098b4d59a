package io.quorate.examples.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.examples.counter.CounterExample.Add;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class CounterExampleTest {
    // @start region=tests
    @Test
    void theSumSurvivesTheLossOfTheLeader() {
        var cluster = TestCluster.of(3, CounterExample.MACHINE);
        cluster.replica("n1").propose(new Add(40)).join();
        cluster.stop(cluster.leader());
        long sum = cluster.replica(cluster.leader()).propose(new Add(2)).join().orThrow();
        assertEquals(42, sum);
    }

    @Test
    void allReplicasStayEqual() {
        StateMachineCheck.run(CounterExample.MACHINE, List.of(new Add(40), new Add(-2)));
    }
    // @end region=tests
}
