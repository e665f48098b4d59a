package seats;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import seats.Seats.Mailed;
import seats.Seats.Reserve;

class SeatsTest {
    @Test
    void aReservationSurvivesTheLossOfTheLeader() {
        var cluster = TestCluster.of(3, Seats.MACHINE);
        var client = cluster.client();
        assertTrue(client.propose(new Reserve(12, "alice")).join().orThrow());
        cluster.stop(cluster.leader());
        assertFalse(client.propose(new Reserve(12, "bob")).join().orThrow());
    }

    @Test
    void allReplicasStayEqual() {
        StateMachineCheck.run(Seats.MACHINE, List.of(new Reserve(1, "alice"), new Reserve(1, "bob"), new Mailed(1)));
    }
}
