package io.quorate.internal.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.catchup.TransferNet.Sent;
import io.quorate.internal.format.NotesPlace;
import io.quorate.internal.wire.RuntimeMessage.Chunk;
import io.quorate.internal.wire.RuntimeMessage.Gone;
import io.quorate.internal.wire.RuntimeMessage.HasNotes;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import io.quorate.spi.Snapshot;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Node n1 is lagging. Nodes n2 and n3 have equal snapshots with different notes, or none, and n2 offers its own. */
class NotesTransferTest {
    private static final byte[] COMPARED = TransferNode.bytes(1, 40_300);
    private static final int SECOND = 100;

    private TransferNet net = new TransferNet(1, "n1", "n2", "n3");
    private int notesAt = COMPARED.length;
    private boolean expectsNotes = true;

    private byte[] withNotes(int length) {
        return ByteBuffer.allocate(COMPARED.length + length)
                .put(COMPARED, 0, notesAt)
                .put(TransferNode.bytes(length, length))
                .put(COMPARED, notesAt, COMPARED.length - notesAt)
                .array();
    }

    /** Gives a node the snapshot with notes of a length. */
    private void publish(String name, int notes) {
        TransferNode node = net.node(name);
        Snapshot snapshot = node.publish(100, withNotes(notes));
        NotesPlace place = new NotesPlace(notesAt, notesAt + notes, notesAt, notesAt + notes);
        node.catalog.layouts().findWith(source -> Optional.of(place).filter(any -> notes > 0), true);
        node.catalog.layouts().examine(snapshot);
    }

    private byte[] download(String offering) {
        TransferNode receiver = net.node("n1");
        receiver.catalog.layouts().findWith(source -> Optional.empty(), expectsNotes);
        assertThat(net.runUntil(offering, "n1", () -> !receiver.fetched.isEmpty(), 120 * SECOND))
                .as(() -> receiver.transfers.progress().orElse("no download"))
                .isTrue();
        return receiver.content(receiver.fetched.get(0));
    }

    @Test
    void theComparedBytesComeFromAllDonorsAndTheNotesFromOne() {
        publish("n2", 5_000);
        publish("n3", 7_000);

        assertThat(download("n2")).isEqualTo(withNotes(5_000));
        assertThat(net.fetchesTo("n3"))
                .hasSizeGreaterThan(10)
                .allMatch(fetch -> fetch.offset() + fetch.length() <= notesAt);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void lossDuplicationAndReorderingNeverMixTheNotes(int seed) {
        net = new TransferNet(seed, "n1", "n2", "n3");
        net.lossPercent = 25;
        net.duplicatePercent = 25;
        net.reorderPercent = 50;
        notesAt = COMPARED.length / seed;
        publish("n2", 5_000);
        publish("n3", 7_000);

        assertThat(download("n2")).isIn(withNotes(5_000), withNotes(7_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {40_300, 10_001, 0})
    void aNodeThatKnowsNoNotesGetsTheComparedBytes(int offset) {
        notesAt = offset;
        expectsNotes = false;
        publish("n2", 5_000);
        publish("n3", 7_000);
        net.road = sent -> sent.message() instanceof HasNotes ? null : sent;

        assertThat(download("n2")).isEqualTo(COMPARED);
    }

    @Test
    void aDonorWithNotesIsPreferredToALeaderWithout() {
        net.donors = Donors.LEADER;
        net.leader = Optional.of(NodeId.of("n2"));
        net.node("n1").start();
        publish("n2", 0);
        publish("n3", 7_000);

        assertThat(download("n2")).isEqualTo(withNotes(7_000));
    }

    @Test
    void aQuickDownloadWaitsForTheAnswerOfADistantDonorWithNotes() {
        net.node("n1").settings(new TransferSettings(100_000, 100_000, 1L << 30, 1L << 30, 6_000));
        net.node("n2").settings(new TransferSettings(100_000, 100_000, 1L << 30, 1L << 30, 6_000));
        publish("n2", 0);
        publish("n3", 7_000);
        net.slow = Optional.of(NodeId.of("n3"));

        assertThat(download("n2")).isEqualTo(withNotes(7_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {7_000, 5_000, 0})
    void anotherDonorCompletesTheDownloadIfTheOneWithTheNotesDies(int otherNotes) {
        publish("n2", 5_000);
        publish("n3", otherNotes);
        assertThat(net.runUntil("n2", "n1", () -> net.fetchesTo("n3").size() > 3, SECOND))
                .isTrue();

        net.node("n2").crash();

        assertThat(download("n3")).isEqualTo(withNotes(otherNotes));
    }

    @Test
    void notesThatHaveDecayedOnTheirDonorsDiskDoNotPreventTheDownload() {
        publish("n2", 0);
        publish("n3", 7_000);
        net.node("n3").store.contents.values().forEach(bytes -> bytes[notesAt]++);

        assertThat(download("n2")).isEqualTo(COMPARED);
    }

    @Test
    void aDownloadedSnapshotIsNotReadAgainToFindItsComparedName() {
        publish("n2", 5_000);
        download("n2");
        Snapshot whole = net.node("n1").fetched.get(0);

        assertThat(net.node("n1").catalog.named(whole))
                .isEqualTo(net.node("n2").catalog.named(whole));
    }

    /** Loses the messages of a kind for half a minute. */
    private void delay(Predicate<Sent> kind) {
        net.road = sent -> net.now() < 30 * SECOND && kind.test(sent) ? null : sent;
    }

    private static boolean isNotesOf(String donor, Sent sent) {
        return sent.from().text().equals(donor)
                && sent.message() instanceof Chunk chunk
                && chunk.offset() >= COMPARED.length;
    }

    @Test
    void aRunningMemberIsAwaitedHoweverLateItAnswers() {
        publish("n2", 0);
        publish("n3", 7_000);
        delay(sent -> sent.from().text().equals("n3"));

        assertThat(download("n2")).isEqualTo(withNotes(7_000));
    }

    @Test
    void aRunningMemberIsAwaitedHoweverLateItDeliversItsNotes() {
        publish("n2", 0);
        publish("n3", 7_000);
        delay(sent -> isNotesOf("n3", sent));

        assertThat(download("n2")).isEqualTo(withNotes(7_000));
    }

    /** A download does not wait for a member that is down, so it must not have begun. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOfferWhoseNotesWereNotAnnouncedDoesNotCountAsOneWithout(boolean goesDown) {
        publish("n2", 5_000);
        delay(sent -> sent.message() instanceof HasNotes);
        net.node("n1").catalog.layouts().findWith(source -> Optional.empty(), true);
        net.runUntil("n2", "n1", () -> false, 10 * SECOND);
        net.node("n2").up = !goesDown;
        net.runUntil("n2", "n1", () -> false, 10 * SECOND);
        net.node("n2").up = true;

        assertThat(download("n2")).isEqualTo(withNotes(5_000));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatIsDownOrLacksTheSnapshotDoesNotPreventTheDownload(boolean isUp) {
        publish("n2", 0);
        net.node("n3").up = isUp;

        assertThat(download("n2")).isEqualTo(COMPARED);
    }

    @Test
    void aDonorThatDiesBeforeItDeliversItsNotesDoesNotPreventTheDownload() {
        publish("n2", 0);
        publish("n3", 7_000);
        net.road = sent -> {
            net.node("n3").up &= !isNotesOf("n3", sent);
            return sent;
        };

        assertThat(download("n2")).isEqualTo(COMPARED);
    }

    @ParameterizedTest
    @CsvSource({"n2, 5000, 7000, false", "n2, 5000, 7000, true", "n3, 0, 0, false", "n3, 0, 0, true"})
    void aDonorWithDamagedNotesDoesNotPreventTheDownload(String donor, int offered, int expected, boolean isReadable) {
        publish("n2", offered);
        publish("n3", 7_000);
        net.road = sent -> isNotesOf(donor, sent) && sent.message() instanceof Chunk chunk
                ? new Sent(
                        sent.from(),
                        sent.to(),
                        isReadable
                                ? new Chunk(chunk.snapshot(), chunk.offset(), ~chunk.checksum(), chunk.bytes())
                                : new Gone(chunk.snapshot()))
                : sent;

        assertThat(download("n2")).isEqualTo(withNotes(expected));
    }
}
