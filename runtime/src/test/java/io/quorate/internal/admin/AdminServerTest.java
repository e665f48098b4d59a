package io.quorate.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change.Progress;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.NodeId;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.change.DryRun;
import io.quorate.spi.Mark;
import io.quorate.spi.Reception;
import io.quorate.spi.Snapshot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AdminServerTest {
    private static final NodeId N2 = NodeId.of("n2");
    private static final ChangeRequest TRANSFER = new ChangeRequest.TransferLeadership(N2);

    private final AdministeredReplica office = new AdministeredReplica();
    private final AdminServer desk = new AdminServer(office::serve, false);
    private final FakeVisitor visitor = new FakeVisitor(true);

    /** Records its answers. */
    private static final class FakeVisitor implements Reception.Visitor {
        final boolean local;
        final List<Object> answers = new ArrayList<>();
        Runnable onAnswer = () -> {};
        Optional<String> administrator = Optional.empty();

        FakeVisitor(boolean local) {
            this.local = local;
        }

        @Override
        public boolean isLocal() {
            return local;
        }

        @Override
        public Optional<String> administrator() {
            return administrator;
        }

        @Override
        public String place() {
            return "10.9.9.9:5";
        }

        @Override
        public boolean answer(ByteBuffer frame) {
            answers.add(AdminCodec.ANSWERS.decode(frame));
            onAnswer.run();
            return true;
        }
    }

    private void ask(FakeVisitor who, AdminRequest request) {
        desk.asked(who, ByteBuffer.wrap(AdminCodec.REQUESTS.encode(request)));
    }

    private void change(ChangeRequest request) {
        ask(visitor, new AdminRequest.Change(request, false));
    }

    @Test
    void whoComesOverTheNetworkIsNotLetInUnlessThatIsAllowed() {
        FakeVisitor remote = new FakeVisitor(false);
        assertThat(desk.refusal(remote).orElseThrow())
                .contains("quorate.admin.insecure = true", "on the node's own machine");
        assertThat(desk.refusal(visitor)).isEmpty();
        assertThat(new AdminServer(office::serve, true).refusal(remote)).isEmpty();
    }

    @Test
    void aCertifiedAdministratorIsLetInFromAnywhere() {
        FakeVisitor remote = new FakeVisitor(false);
        remote.administrator = Optional.of("anna");
        assertThat(desk.refusal(remote)).isEmpty();
    }

    @Test
    @SuppressWarnings("deprecation")
    void questionsAreAnswered() {
        ask(visitor, new AdminRequest.Status());
        ask(visitor, new AdminRequest.Change(new ChangeRequest.RemoveLearner(N2), true));
        ask(visitor, new AdminRequest.Snapshot());
        assertThat(visitor.answers)
                .extracting(Object::getClass)
                .asList()
                .containsExactly(NodeView.class, DryRun.class, Long.class);
        assertThat(office.asked).isEmpty();
    }

    @Test
    void aChangeIsToldUntilItsEnd() {
        change(new ChangeRequest.AddLearner(N2, true));
        office.change.at(Step.CATCHING_UP, "n2 has 5");
        office.change.at(Step.ENDED, "");
        office.change.result.complete(new Result.Done(AdministeredReplica.configuration()));
        assertThat(visitor.answers)
                .containsExactly(
                        new Progress(Step.CATCHING_UP, "n2 has 5"),
                        new Result.Done(AdministeredReplica.configuration()));
    }

    @Test
    void everyChangeReachesTheReplica() {
        List<ChangeRequest> requests = List.of(
                new ChangeRequest.Reconfigure(
                        AdministeredReplica.configuration().withVoters("n1", "n2")),
                new ChangeRequest.AddLearner(N2, false),
                new ChangeRequest.RemoveLearner(N2),
                new ChangeRequest.UpdateAddress(N2, "x:1"),
                TRANSFER);
        requests.forEach(request -> ask(new FakeVisitor(true), new AdminRequest.Change(request, false)));
        assertThat(office.asked).isEqualTo(requests);
    }

    @Test
    void aSnapshotIsKeptUntilItsClientLeaves() {
        Snapshot snapshot = new Snapshot(new Mark(7, 1), 0, 0);
        ask(visitor, new AdminRequest.Backup(false));
        office.backup.complete(snapshot);
        assertThat(visitor.answers).containsExactly(snapshot);
        assertThat(office.released).isEmpty();
        desk.left(visitor);
        assertThat(office.released).containsExactly(snapshot.mark());
    }

    @Test
    void aSnapshotIsNotKeptForAClientThatHasLeft() {
        ask(visitor, new AdminRequest.Backup(false));
        desk.left(visitor);
        assertThat(office.released).isEmpty();
        office.backup.complete(new Snapshot(new Mark(7, 1), 0, 0));
        assertThat(office.released).containsExactly(new Mark(7, 1));
        assertThat(visitor.answers).isEmpty();
    }

    @Test
    void aVisitorAsksOneThingAtATime() {
        change(TRANSFER);
        change(new ChangeRequest.RemoveLearner(N2));
        assertThat(visitor.answers).hasSize(1);
        assertThat(((Result.Refused) visitor.answers.get(0)).reason()).contains("one request at a time");
        assertThat(office.asked).containsExactly(TRANSFER);
        office.change.result.complete(new Result.Refused("no"));
        ask(visitor, new AdminRequest.Status());
        assertThat(visitor.answers).hasSize(3);
    }

    @Test
    void aVisitorCanAskAgainAsSoonAsItHasTheAnswer() {
        visitor.onAnswer = () -> {
            visitor.onAnswer = () -> {};
            ask(visitor, new AdminRequest.Snapshot());
        };
        ask(visitor, new AdminRequest.Snapshot());
        assertThat(visitor.answers).hasSize(2).allMatch(Long.class::isInstance);
    }

    @Test
    void aChangeGoesOnWhenItsVisitorLeaves() {
        change(TRANSFER);
        desk.left(visitor);
        office.change.at(Step.PLANNING, "asks n1");
        office.change.result.complete(new Result.Done(AdministeredReplica.configuration()));
        assertThat(office.asked).containsExactly(TRANSFER);
    }

    @Test
    void whatMakesNoSenseIsAnsweredWithASentence() {
        desk.asked(visitor, ByteBuffer.wrap(new byte[] {1, 99}));
        desk.asked(visitor, ByteBuffer.allocate(0));
        desk.asked(visitor, ByteBuffer.wrap(new byte[] {99, 1}));
        assertThat(visitor.answers).hasSize(3).allMatch(answer -> answer instanceof Result.Refused);
        assertThat(((Result.Refused) visitor.answers.get(2)).reason()).contains("use the release that it runs");
    }

    @Test
    void whatFailsIsToldInWords() {
        office.snapshot = CompletableFuture.failedFuture(new IllegalStateException("takes no part"));
        ask(visitor, new AdminRequest.Snapshot());
        assertThat(visitor.answers).containsExactly(new Result.Refused("takes no part"));
    }

    /** Only the request for a backup is logged, so there must be no other way to the data. */
    @Test
    void aClientReadsOnlyTheSnapshotOfItsOwnBackup() {
        Mark mark = new Mark(7, 1);
        FakeVisitor other = new FakeVisitor(true);
        ask(other, new AdminRequest.Backup(false));
        office.backup.complete(new Snapshot(mark, 0, 0));
        ask(visitor, new AdminRequest.Part(mark, 0));
        assertThat(visitor.answers).singleElement().isInstanceOf(Result.Refused.class);
    }
}
