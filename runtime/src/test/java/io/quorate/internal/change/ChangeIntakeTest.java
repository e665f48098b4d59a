package io.quorate.internal.change;

import static io.quorate.internal.Nodes.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.spi.Admission;
import org.junit.jupiter.api.Test;

/** A leader refuses voters with which the cluster could not continue. */
class ChangeIntakeTest {
    private final FakeChangeContext leader = new FakeChangeContext();
    private final ChangeIntake intake = new ChangeIntake(leader.context);

    private static Configuration known(Configuration requested) {
        Configuration next = requested;
        for (var member : requested.members()) {
            next = next.withMember(member(member.id().text()));
        }
        return next;
    }

    private boolean passes(String... voters) {
        return intake.propose(known(leader.newest.withVoters(voters))) == Admission.ACCEPTED;
    }

    @Test
    void votersThatWereNeverHeardDoNotExpelTheMembers() {
        leader.stands("n2", 10_000);
        leader.stands("n3", 10_000);
        assertThat(passes("x1", "x2", "x3")).isFalse();
        assertThat(passes("x1")).isFalse();
        assertThat(passes("n1", "n2", "n3", "x1")).isFalse();
    }

    @Test
    void aLearnerThatIsHeardMayVote() {
        leader.stands("n2", 10_000);
        leader.inForce(known(leader.newest.withLearners("n4")));
        assertThat(passes("n1", "n2", "n4")).as("a silent learner").isFalse();
        leader.stands("n4", 10_000);
        assertThat(passes("n1", "n2", "n4")).isTrue();
        assertThat(passes("n2", "n4")).as("without the leader").isTrue();
    }

    @Test
    void aQuorumOfTheVotersMustBeHeard() {
        leader.stands("n2", 10_000);
        assertThat(passes("n1", "n2")).as("a silent voter is removed").isTrue();
        assertThat(passes("n3")).as("only the silent voter stays").isFalse();
        assertThat(passes("n1", "n3")).isFalse();
    }

    @Test
    void aJointConfigurationGoesBackThoughAVoterIsSilent() {
        leader.stands("n2", 10_000);
        leader.stands("n4", 10_000);
        Configuration before = leader.newest;
        Configuration joint = known(before.withLearners("n4")).at(1);
        leader.inForce(joint.withVoters("n1", "n2", "n4").joint(before.voters()));
        assertThat(passes("n1", "n2", "n3")).isTrue();
    }

    @Test
    void aMemberWithoutAnAddressIsRefused() {
        assertThat(intake.propose(leader.newest.withLearners("n4"))).isEqualTo(Admission.UNSUPPORTED);
    }
}
