package io.quorate.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.Nodes;
import io.quorate.spi.Admission;
import io.quorate.spi.Hello;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An address does not identify a node, so the node at a new address is checked. */
class AddressCheckTest {
    private static final int A_WHILE = 400;
    private static final NodeId N2 = NodeId.of("n2");
    private static final String THERE = "there:7400";

    private final FakeChangeContext replica = new FakeChangeContext();
    private final ChangeDriver changes = new ChangeDriver(replica.context);
    private final PendingChange change = new PendingChange();

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            changes.tick();
        }
    }

    private void answers(Hello hello) {
        replica.sightings.put(THERE, CompletableFuture.completedFuture(hello));
    }

    private void nobodyAnswers(String address) {
        replica.sightings.put(address, CompletableFuture.failedFuture(new IOException("connection refused")));
    }

    private String refusal() {
        assertThat(change.result().toCompletableFuture().getNow(null)).isInstanceOf(Result.Refused.class);
        assertThat(replica.requests).as("proposed").isEmpty();
        return ((Result.Refused) change.result().toCompletableFuture().join()).reason();
    }

    private static Member moved() {
        return new Member(N2, Nodes.member("n2").incarnation(), THERE);
    }

    @Test
    void aMemberThatAnswersAtItsNewAddressIsDialledThere() {
        answers(Nodes.hello(Nodes.member("n2")));
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, THERE));
        assertThat(replica.probes).containsExactly(THERE);
        Configuration asked = replica.lastRequest().next();
        assertThat(asked.member(N2)).contains(moved());
        assertThat(asked.epoch()).isEqualTo(replica.newest.epoch());
        changes.answered(replica.lastRequest().number(), Admission.ACCEPTED);
        replica.inForce(asked);
        ticks(1);
        assertThat(change.result().toCompletableFuture()).isCompletedWithValue(new Result.Done(replica.newest));
    }

    @Test
    void theAddressOfAStrangerIsRefusedAndItsNameIsTold() {
        answers(Nodes.hello(Nodes.member("n9")));
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, THERE));
        assertThat(refusal()).contains("n9 answers at there:7400, not n2", "at which n2 listens");
    }

    @Test
    void aNamesakeWithAnotherDirectoryIsAStranger() {
        answers(Nodes.hello(Nodes.member("n2", 7)));
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, THERE));
        assertThat(refusal()).contains("not with the directory of the member", "remove n2 from the members");
    }

    @Test
    void theAddressOfAnotherMemberIsRefused() {
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, "n3:7400"));
        assertThat(refusal()).contains("n2 and n3 cannot both listen at n3:7400");
    }

    @Test
    void anAddressWhereNobodyAnswersIsRefusedAfterSomeAttempts() {
        nobodyAnswers(THERE);
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, THERE));
        ticks(100);
        assertThat(change.isOpen()).isTrue();
        assertThat(change.progress().step()).isEqualTo(Step.PLANNING);
        assertThat(change.progress().detail()).contains("connects to n2 at there:7400", "connection refused");
        ticks(A_WHILE);
        assertThat(refusal())
                .contains("no node answers as n2 at there:7400", "connection refused", "Start n2 at this address");
        assertThat(replica.probes).hasSizeBetween(5, 20);
    }

    @Test
    void oneThatIsJustBeingStartedIsFound() {
        nobodyAnswers(THERE);
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, THERE));
        ticks(100);
        answers(Nodes.hello(Nodes.member("n2")));
        ticks(100);
        assertThat(replica.lastRequest().next().member(N2)).contains(moved());
    }

    @Test
    void anotherAddressWithinALargerChangeIsDialledAsWell() {
        answers(Nodes.hello(Nodes.member("n9")));
        replica.stands("n2", 1);
        replica.stands("n3", 1);
        changes.begin(
                change,
                new ChangeRequest.Reconfigure(replica.newest.withMember(moved()).withProtocol("omnipaxos")));
        assertThat(refusal()).contains("n9 answers at there:7400, not n2");
    }

    @Test
    void aNewcomerThatCannotBeReachedAtItsOwnAddressIsRefused() {
        Member n4 = Nodes.member("n4");
        replica.peerReports.waiting().heard(Nodes.hello(n4), true);
        nobodyAnswers(n4.address());
        changes.begin(change, new ChangeRequest.AddLearner(n4.id(), false));
        ticks(A_WHILE);
        assertThat(refusal()).contains("no node answers as n4 at n4:7400");
    }

    @Test
    void onlyMembersMove() {
        changes.begin(change, new ChangeRequest.UpdateAddress(NodeId.of("n9"), THERE));
        assertThat(refusal()).contains("n9 is not a member; the members are [n1, n2, n3]");
    }

    @Test
    void theAddressThatItHasAlreadyIsDecidedAgainWithoutAProbe() {
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, "n2:7400"));
        changes.answered(replica.lastRequest().number(), Admission.ACCEPTED);
        replica.inForce(replica.newest);
        ticks(1);
        assertThat(change.result().toCompletableFuture()).isCompletedWithValue(new Result.Done(replica.newest));
        assertThat(replica.probes).isEmpty();
    }

    @Test
    void cancelledBeforeAnybodyAnswersNothingIsProposed() {
        nobodyAnswers(THERE);
        changes.begin(change, new ChangeRequest.UpdateAddress(N2, THERE));
        change.cancel();
        ticks(1);
        assertThat(refusal()).contains("cancelled");
    }

    @Test
    void thePlanNamesWhoIsDialled() {
        DryRun dryRun = changes.dryRun(new ChangeRequest.Reconfigure(replica.newest.withMember(moved())));
        assertThat(dryRun.possible()).isTrue();
        assertThat(dryRun.steps())
                .containsExactly(
                        "connect to the new addresses: n2 at there:7400",
                        "change the configuration by one entry: addresses n2 at there:7400");
        assertThat(replica.probes).isEmpty();
    }

    @Test
    void whoIsNamedAndNotHeardYetIsWaitedForAMoment() {
        changes.begin(change, new ChangeRequest.AddLearner(NodeId.of("n4"), false));
        ticks(150);
        assertThat(change.isOpen()).isTrue();
        assertThat(change.progress().detail()).contains("no node named n4 waits");
        replica.peerReports.waiting().heard(Nodes.hello(Nodes.member("n4")), true);
        ticks(1);
        assertThat(replica.lastRequest().next().learners()).containsExactly(Nodes.member("n4"));
    }
}
