package io.quorate.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Change.Progress;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.NodeId;
import io.quorate.internal.admin.AdminClient.LostException;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.spi.Hello;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.plugin.Dialer.Conversation;
import io.quorate.spi.plugin.Dialer.RefusedException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminClientTest {
    private static final NodeId N2 = NodeId.of("n2");
    private static final ChangeRequest TRANSFER = new ChangeRequest.TransferLeadership(N2);
    private static final Result DONE = new Result.Done(AdministeredReplica.configuration());

    private final Queue<Object> answers = new ArrayDeque<>();
    private final List<AdminRequest> requests = new ArrayList<>();
    private final List<Progress> progress = new ArrayList<>();
    private boolean ends;
    private int dialsThatEnd;
    private int hearingsThatEnd;
    private int closed;
    private final AdminClient client = new AdminClient(new Answering(), "n1:7400", Duration.ofSeconds(30));

    /** Gives the answers of the test. Then it is silent or closes the connection. */
    private final class Answering implements Dialer, Conversation {
        @Override
        public Conversation dial(String address, Duration timeout) throws IOException {
            assertThat(address).isEqualTo("n1:7400");
            if (dialsThatEnd-- > 0) {
                throw new EOFException("closed by the other end");
            }
            return this;
        }

        @Override
        public Hello host() {
            return new Hello("c", N2, new UUID(1, 2), new Hello.Start(1, 1, 1), "n1:7400", List.of("raft"));
        }

        @Override
        public void say(ByteBuffer request) {
            requests.add(AdminCodec.REQUESTS.decode(request));
        }

        @Override
        public Optional<ByteBuffer> hear(Duration timeout) throws IOException {
            if ((answers.isEmpty() && ends) || hearingsThatEnd-- > 0) {
                throw new EOFException("closed by the other end");
            }
            return Optional.ofNullable(answers.poll())
                    .map(AdminCodec.ANSWERS::encode)
                    .map(ByteBuffer::wrap);
        }

        @Override
        public void close() {
            closed++;
        }
    }

    /** Every connection begins with a question for the status. */
    private void answers(Object... next) {
        answers.add(AdministeredReplica.view());
        answers.addAll(List.of(next));
    }

    @Test
    void progressIsToldAndTheResultComesLast() throws IOException {
        answers(new Progress(Step.PLANNING, "asks"), new Progress(Step.JOINT, "waits"), DONE);
        assertThat(client.change(TRANSFER, progress::add)).isEqualTo(DONE);
        assertThat(progress).extracting(Progress::step).containsExactly(Step.PLANNING, Step.JOINT);
        assertThat(requests).containsExactly(new AdminRequest.Status(), new AdminRequest.Change(TRANSFER, false));
        assertThat(closed).isEqualTo(1);
    }

    @Test
    void aNodeThatIsLostOnTheWayLeavesTheResultUnknown() throws IOException {
        ends = true;
        answers(new Progress(Step.JOINT, "waits"));
        Result result = client.change(TRANSFER, progress::add);
        assertThat(((Result.Unknown) result).reason())
                .contains("no result (closed by the other end)", "look at the status");
        assertThat(closed).as("a change is requested once").isEqualTo(1);
    }

    @Test
    void timeoutEnds() throws IOException {
        answers();
        Result result = client.change(TRANSFER, progress::add);
        assertThat(((Result.Unknown) result).reason()).contains("not done within 30000 ms", "look at the status");
        assertThatThrownBy(client::status)
                .isInstanceOf(LostException.class)
                .hasMessage(
                        "n2 answers at n1:7400, but the request has no result (not done within 30000 ms); try again");
    }

    @Test
    void aNodeThatWasThereAndIsLostIsNotSaidToBeSilent() {
        ends = true;
        assertThatThrownBy(() -> client.change(TRANSFER, progress::add))
                .isInstanceOf(LostException.class)
                .hasMessage(
                        "n2 answers at n1:7400, but the request has no result (closed by the other end); try again");
        assertThat(requests).as("no change was requested").containsOnly(new AdminRequest.Status());
        assertThat(closed).isEqualTo(3);
    }

    @Test
    void whoIsSlowAtFirstIsHeardTheThirdTime() throws IOException {
        dialsThatEnd = 1;
        hearingsThatEnd = 1;
        answers(DONE);
        assertThat(client.change(TRANSFER, progress::add)).isEqualTo(DONE);
        dialsThatEnd = 1;
        answers();
        assertThat(client.status()).isEqualTo(AdministeredReplica.view());
    }

    @Test
    void whatTheNodeDoesNotDoIsARefusal() throws IOException {
        answers(new Result.Refused("takes no part"));
        assertThatThrownBy(client::snapshot)
                .isInstanceOf(RefusedException.class)
                .hasMessage("takes no part");
        Result refused = new Result.Refused("one request at a time");
        answers(refused);
        assertThat(client.change(TRANSFER, progress::add)).isEqualTo(refused);
    }

    @Test
    void anAnswerToSomethingElseIsNone() {
        answers(DONE);
        assertThatThrownBy(client::snapshot).hasMessageContaining("unexpected answer");
    }

    @Test
    void whatIsSeenIsGiven() throws IOException {
        answers();
        assertThat(client.status()).isEqualTo(AdministeredReplica.view());
        answers(3L);
        assertThat(client.snapshot()).isEqualTo(3);
    }

    /** Takes a backup of one byte from a node that gives these answers about its types. */
    private Optional<byte[]> typesOfABackup(Path directory, Object... aboutTypes) throws IOException {
        answers(new Snapshot(new Mark(4, 1), 1, 0x527D5351));
        answers.addAll(List.of(aboutTypes));
        answers.add(new byte[1]);
        Path file = directory.resolve("backup");
        return client.backup(new AdminRequest.Backup(false), file, true, (done, all) -> {})
                .types(file);
    }

    private static byte[] part(byte[] types, int number) {
        return BackupSource.part(Optional.of(types), new AdminRequest.Types(number * AdminRequest.Part.MAX_BYTES));
    }

    @ParameterizedTest
    @ValueSource(ints = {-8, 100})
    void aBackupJoinsThePartsOfTheTypes(int beyondOnePart, @TempDir Path directory) throws IOException {
        byte[] types = new byte[AdminRequest.Part.MAX_BYTES + beyondOnePart];
        new Random(1).nextBytes(types);
        assertThat(typesOfABackup(directory, part(types, 0), part(types, 1)).orElseThrow())
                .isEqualTo(types);
        assertThat(requests).contains(new AdminRequest.Types(0), new AdminRequest.Types(AdminRequest.Part.MAX_BYTES));
    }

    @Test
    void typesThatChangeBetweenTwoPartsFailTheBackup(@TempDir Path directory) {
        byte[] before = new byte[AdminRequest.Part.MAX_BYTES];
        byte[] after = before.clone();
        after[0] = 1;
        assertThatThrownBy(() -> typesOfABackup(directory, part(before, 0), part(after, 1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("try again");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aNodeWithoutTypesGivesABackupWithoutTypes(@TempDir Path directory) throws IOException {
        assertThat(typesOfABackup(directory, BackupSource.part(Optional.empty(), new AdminRequest.Types(0))))
                .isEmpty();
    }

    @Test
    void typesThatTheNodeCannotReadFailTheBackup(@TempDir Path directory) {
        assertThatThrownBy(() -> typesOfABackup(directory, new Result.Refused(".types is damaged")))
                .isInstanceOf(RefusedException.class)
                .hasMessage(".types is damaged");
    }
}
