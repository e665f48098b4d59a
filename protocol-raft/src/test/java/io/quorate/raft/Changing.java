package io.quorate.raft;

import static io.quorate.raft.RaftCluster.E;
import static io.quorate.raft.RaftCluster.H;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.spi.Admission;
import java.util.List;
import java.util.function.UnaryOperator;

/** Clusters during a change of the configuration. */
abstract class Changing {
    static final UnaryOperator<Configuration> SWAP = now -> now.withVoters("n3", "n4", "n5");

    final RaftCluster three = RaftCluster.of(3);

    /** Lets n1 lead the voters n1, n2 and n3. n4 and n5 are learners that have the whole log. */
    void withLearners() {
        three.elect("n1");
        three.learn("n1", "n4", "n5");
    }

    /** Also decides a joint configuration on the way to the voters n3, n4 and n5. The leader has not left it yet. */
    void halfWay() {
        withLearners();
        accepted("n1", SWAP);
        three.cores.deliverAll();
        three.assertVoters("n1", "n3 n4 n5", "n1 n2 n3");
        assertThat(three.decided("n1")).isEqualTo(three.configuration("n1").id());
    }

    void accepted(String leader, UnaryOperator<Configuration> request) {
        assertThat(three.reconfigure(leader, request)).isEqualTo(Admission.ACCEPTED);
    }

    /** Returns the number of configurations in a log. */
    int changes(String node) {
        return three.cores.changes().log(node).size();
    }

    void separate(List<String> some, List<String> others) {
        some.forEach(one -> others.forEach(other -> three.cores.cut(one, other)));
    }

    String leader() {
        three.cores.runUntil(() -> three.cores.leader().isPresent(), 20 * E);
        return three.cores.leader().orElseThrow();
    }

    void goesOn(String... voters) {
        three.cores.runUntil(
                () -> three.cores.leader().filter(List.of(voters)::contains).isPresent(), 20 * E);
        assertThat(three.cores.propose(leader(), "on")).isEqualTo(Admission.ACCEPTED);
        three.cores.run(2 * H);
        assertThat(voters).allMatch(node -> three.cores.decided(node).contains("on"));
    }
}
