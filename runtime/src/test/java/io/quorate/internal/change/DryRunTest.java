package io.quorate.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change.Result.Refused;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.Nodes;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.support.BuiltInPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A dry run gives the steps of a change, or the reason for its refusal. */
class DryRunTest {
    private static final NodeId N2 = NodeId.of("n2");

    /** Refuses changes that leave fewer than three voters. */
    private record ThreeVoters(BuiltInPolicy rest) implements ReconfigurationPolicy {
        @Override
        public Plan plan(Configuration current, Configuration next, Capabilities capabilities) {
            return next.voters().size() < 3
                    ? new Plan.Refuse("three voters must remain")
                    : rest.plan(current, next, capabilities);
        }

        @Override
        public long lag() {
            return rest.lag();
        }

        @Override
        public Donors donors() {
            return rest.donors();
        }

        @Override
        public boolean requireLearners() {
            return rest.requireLearners();
        }
    }

    private final FakeChangeContext replica = new FakeChangeContext();
    private final ChangeDriver changes = new ChangeDriver(replica.context);

    private DryRun dryRun(Configuration next) {
        return changes.dryRun(new ChangeRequest.Reconfigure(next));
    }

    private void refuses(String why, ChangeRequest request) {
        DryRun dryRun = changes.dryRun(request);
        assertThat(dryRun.possible()).isFalse();
        assertThat(dryRun.steps()).singleElement().asString().contains(why);
        PendingChange change = new PendingChange();
        changes.begin(change, request);
        assertThat(change.result().toCompletableFuture().getNow(null))
                .as("the change itself is refused with the same text")
                .isEqualTo(new Refused(dryRun.steps().get(0)));
    }

    private List<String> steps(ChangeRequest request) {
        DryRun dryRun = changes.dryRun(request);
        assertThat(dryRun.possible()).as("%s", dryRun).isTrue();
        assertThat(replica.requests).isEmpty();
        return dryRun.steps();
    }

    @Test
    void aLearnerIsAddedAndRemovedOnce() {
        NodeId n4 = NodeId.of("n4");
        assertThat(steps(new ChangeRequest.RemoveLearner(n4))).containsExactly("nothing changes");
        replica.peerReports.waiting().heard(Nodes.hello(Nodes.member("n4")), true);
        assertThat(steps(new ChangeRequest.AddLearner(n4, true)))
                .containsExactly(
                        "connect to the new addresses: n4 at n4:7400",
                        "change the configuration by one entry: learners [n4]; addresses n4 at n4:7400");
        replica.inForce(replica.newest.withLearners("n4").withMember(Nodes.member("n4")));
        assertThat(steps(new ChangeRequest.AddLearner(n4, true))).containsExactly("nothing changes");
        assertThat(steps(new ChangeRequest.RemoveLearner(n4)))
                .containsExactly("change the configuration by one entry: learners []");
    }

    @Test
    void aTransferAndAnAddressHaveStepsToo() {
        assertThat(steps(new ChangeRequest.TransferLeadership(N2))).containsExactly("ask n2 to let n2 lead");
        assertThat(steps(new ChangeRequest.UpdateAddress(N2, "n2:7500")))
                .containsExactly(
                        "connect to the new addresses: n2 at n2:7500",
                        "change the configuration by one entry: addresses n2 at n2:7500");
    }

    @Test
    void aRefusedRequestIsRefusedInADryRunToo() {
        refuses("n2 is already a voter", new ChangeRequest.AddLearner(N2, true));
        refuses("n2 is not a learner", new ChangeRequest.RemoveLearner(N2));
        refuses("n9 is not a member", new ChangeRequest.UpdateAddress(NodeId.of("n9"), "n9:1"));
        refuses("n9 is not a voter", new ChangeRequest.TransferLeadership(NodeId.of("n9")));
    }

    @Test
    void theDryRunSaysWhatWouldBeDoneAndDoesNothing() {
        replica.peerReports.waiting().heard(Nodes.hello(Nodes.member("n4")), true);
        DryRun dryRun = dryRun(replica.newest.withVoters("n1", "n2", "n4"));
        assertThat(dryRun.possible()).isTrue();
        assertThat(dryRun.steps())
                .containsExactly(
                        "connect to the new addresses: n4 at n4:7400",
                        "make learners: [n4]",
                        "wait until they have caught up: [n4]",
                        "by joint consensus: voters [n1, n2, n3] -> [n1, n2, n4]",
                        "remove: [n3]");
        assertThat(replica.requests).isEmpty();
    }

    @Test
    void theDryRunOfAReplacementHasTwoChanges() {
        assertThat(dryRun(replica.newest.withReplaced("n3")).steps().get(0)).contains("no node named n3 waits");
        replica.peerReports.waiting().heard(Nodes.hello(Nodes.member("n3", 7)), true);
        DryRun dryRun = dryRun(replica.newest.withReplaced("n3"));
        assertThat(dryRun.possible()).isTrue();
        assertThat(dryRun.steps())
                .containsExactly(
                        "first change: by joint consensus: voters [n1, n2, n3] -> [n1, n2]",
                        "first change: remove: [n3]",
                        "second change: connect to the new addresses: n3 at n3:7400",
                        "second change: make learners: [n3]",
                        "second change: wait until they have caught up: [n3]",
                        "second change: by joint consensus: voters [n1, n2] -> [n1, n2, n3]");
        assertThat(replica.requests).isEmpty();
    }

    /** The policy judges the result of both changes, not the two voters in between. */
    @Test
    void aPolicyForThreeVotersAllowsAReplacement() {
        replica.peerReports.waiting().heard(Nodes.hello(Nodes.member("n3", 7)), true);
        ChangeDriver careful =
                new ChangeDriver(replica.context(new ThreeVoters(new BuiltInPolicy(BuiltInPolicy.Voters.AUTOMATIC))));
        ChangeRequest replacement = new ChangeRequest.Reconfigure(replica.newest.withReplaced("n3"));
        assertThat(careful.dryRun(replacement)).isEqualTo(changes.dryRun(replacement));
        assertThat(careful.dryRun(replacement).possible()).isTrue();
        ChangeRequest removal = new ChangeRequest.Reconfigure(replica.newest.withVoters("n1", "n2"));
        assertThat(careful.dryRun(removal).steps()).containsExactly("three voters must remain");
    }

    @Test
    void theDryRunNamesEachChangeOfFlexibleQuorums() {
        replica.newest = Configuration.genesis(
                "omnipaxos", List.of(Nodes.member("n1"), Nodes.member("n2"), Nodes.member("n3")), new Quorums(3, 2));
        replica.stands("n2", 10_000);
        assertThat(dryRun(replica.newest.withVoters("n1", "n2")).steps())
                .contains("change the quorums from prepare = 3, accept = 2 of 3 voters"
                        + " to prepare = 2, accept = 2 of 2 voters");
        replica.peerReports.waiting().heard(Nodes.hello(Nodes.member("n3", 7)), true);
        assertThat(dryRun(replica.newest.withReplaced("n3")).steps())
                .anyMatch(step -> step.matches("first change: .* to prepare = 2, accept = 2 of 2 voters"))
                .anyMatch(step -> step.matches("second change: .* to prepare = 3, accept = 2 of 3 voters"));
    }

    @Test
    void aReplacementUnderAHandOverOpensTwoEpochs() {
        replica.newest =
                Configuration.genesis("omnipaxos", List.of(Nodes.member("n1"), Nodes.member("n2"), Nodes.member("n3")));
        replica.stands("n2", 10_000);
        replica.peerReports.waiting().heard(Nodes.hello(Nodes.member("n3", 7)), true);
        assertThat(dryRun(replica.newest.withReplaced("n3")).steps())
                .contains(
                        "first change: open epoch 1 under omnipaxos with voters [n1, n2]",
                        "second change: seal epoch 1 by a stop-sign",
                        "second change: open epoch 2 under omnipaxos with voters [n1, n2, n3]");
    }
}
