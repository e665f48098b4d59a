package io.quorate.internal.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.MalformedException;
import io.quorate.spi.support.Randomness;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SessionTableTest {
    private SessionTable table = new SessionTable();
    private long index;

    @Test
    void operatorsSeeHowLongAnEvictedSessionWasUnused() {
        SessionBounds one = new SessionBounds(1, 1 << 20);
        table.at(1_000);
        SessionCommand command = command(open(one), 1, 0, "a");
        table.keep(command, ++index, Optional.empty());
        assertThat(table.evictedMillis()).isNegative();
        table.at(5_000);
        open(one);
        assertThat(table.evictedMillis()).isEqualTo(4_000);
    }

    @Test
    void theFreeBytesFollowResultsSettlementsAndSnapshots() {
        long session = open(new SessionBounds(10, 1_000));
        apply(session, 1, 0, "12345678");
        assertThat(table.freeBytes()).isEqualTo(1_000 - 128 - 64 - 8);
        SessionTable loaded = new SessionTable();
        loaded.become(table.kept());
        assertThat(loaded.freeBytes()).isEqualTo(table.freeBytes());
        apply(session, 9, 1, "too early");
        assertThat(table.freeBytes()).isEqualTo(1_000 - 128);
    }

    private long open(SessionBounds bounds) {
        table.open(++index, bounds);
        return index;
    }

    private long open() {
        return open(SessionBounds.DEFAULT);
    }

    private static SessionCommand command(long session, long sequence, long settled, String text) {
        byte[] bytes = SessionEntry.command(session, sequence, settled, text.getBytes(UTF_8));
        SessionCommand command = new SessionCommand();
        assertThat(command.read(ByteBuffer.wrap(bytes))).isTrue();
        return command;
    }

    /** Does the work of an applier. Returns the events as text; the result of a command is the command itself. */
    private String apply(long session, long sequence, long settled, String text) {
        index++;
        SessionCommand command = command(session, sequence, settled, text);
        Optional<SessionVerdict> verdict = table.judge(command);
        if (verdict.isEmpty()) {
            table.keep(command, index, text.equals("null") ? Optional.empty() : Optional.of(text.getBytes(UTF_8)));
            return "applied";
        }
        return verdict.get() instanceof SessionVerdict.Answered answered
                ? "was "
                        + answered.result()
                                .map(bytes -> new String(bytes, UTF_8))
                                .orElse("nothing") + " at " + answered.index()
                : verdict.get().toString();
    }

    private static byte[] bytes(SessionTable table) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        table.kept().write(out);
        return out.toByteArray();
    }

    private static SessionTable table(byte[] bytes) throws IOException {
        SessionTable table = new SessionTable();
        table.become(SessionSnapshot.read(new ByteArrayInputStream(bytes)));
        return table;
    }

    @Test
    void aCommandIsAppliedOnceAndHasOneAnswer() {
        long session = open();
        assertThat(apply(session, 1, 0, "a")).isEqualTo("applied");
        assertThat(apply(session, 2, 0, "null")).isEqualTo("applied");
        assertThat(apply(session, 1, 0, "a")).isEqualTo("was a at 2");
        assertThat(apply(session, 2, 0, "null")).isEqualTo("was nothing at 3");
    }

    @Test
    void eachOpenResultIsFoundWhileOlderOnesAreSettled() {
        long session = open();
        for (int sequence = 1; sequence <= 50; sequence++) {
            int settled = Math.max(0, sequence - 7);
            assertThat(apply(session, sequence, settled, "c" + sequence)).isEqualTo("applied");
            for (int open = settled + 1; open <= sequence; open++) {
                assertThat(apply(session, open, 0, "c" + open)).startsWith("was c" + open);
            }
            if (settled > 0) {
                assertThat(table.judge(command(session, settled, 0, "c" + settled)))
                        .contains(SessionVerdict.Refusal.SETTLED);
            }
        }
    }

    @Test
    void theOrderIsKept() {
        long session = open();
        assertThat(apply(session, 2, 0, "b")).isEqualTo("AHEAD");
        assertThat(apply(session, 1, 0, "a")).isEqualTo("applied");
        assertThat(apply(session, 2, 0, "b")).isEqualTo("applied");
    }

    @Test
    void whatIsGivenUpIsSkippedAndNeverAppliedLater() {
        long session = open();
        assertThat(apply(session, 3, 2, "c")).isEqualTo("applied");
        assertThat(apply(session, 2, 0, "b")).isEqualTo("SETTLED");
        assertThat(apply(session, 5, 3, "e")).isEqualTo("AHEAD");
        assertThat(apply(session, 4, 3, "d")).isEqualTo("applied");
        assertThat(apply(session, 3, 0, "c")).isEqualTo("SETTLED");
    }

    @Test
    void anotherCommandUnderAUsedSequenceIsRefused() {
        long session = open();
        apply(session, 1, 0, "a");
        assertThat(apply(session, 1, 0, "b")).isEqualTo("ANOTHER");
    }

    @Test
    void sessionsDoNotDisturbEachOther() {
        long one = open();
        long other = open();
        assertThat(apply(one, 1, 0, "a")).isEqualTo("applied");
        assertThat(apply(other, 1, 0, "a")).isEqualTo("applied");
        assertThat(apply(99, 1, 0, "a")).isEqualTo("UNKNOWN");
    }

    @Test
    void theLeastRecentlyUsedByTheLogGoesFirst() {
        SessionBounds two = new SessionBounds(2, 1 << 20);
        long first = open(two);
        long second = open(two);
        apply(first, 1, 0, "a");
        apply(first, 1, 0, "a");
        long third = open(two);
        assertThat(apply(second, 1, 0, "b")).isEqualTo("UNKNOWN");
        assertThat(apply(first, 1, 0, "a")).isEqualTo("was a at 3");
        assertThat(apply(third, 1, 0, "c")).isEqualTo("applied");
    }

    @Test
    void aRefusedCommandIsAUse() {
        SessionBounds two = new SessionBounds(2, 1 << 20);
        long first = open(two);
        long second = open(two);
        assertThat(apply(first, 7, 0, "far ahead")).isEqualTo("AHEAD");
        open(two);
        assertThat(apply(second, 1, 0, "b")).isEqualTo("UNKNOWN");
        assertThat(apply(first, 1, 0, "a")).isEqualTo("applied");
    }

    /** Unused sessions fill at most a quarter of a full table. */
    @Test
    void openingsRemoveUnusedSessionsFirst() {
        SessionBounds eight = new SessionBounds(8, 1 << 20);
        for (int i = 0; i < 8; i++) {
            apply(open(eight), 1, 0, "a");
        }
        long last = 0;
        for (int i = 0; i < 50; i++) {
            last = open(eight);
        }
        assertThat(apply(1, 2, 0, "b")).isEqualTo("UNKNOWN");
        assertThat(apply(3, 2, 0, "b")).isEqualTo("UNKNOWN");
        for (int session = 5; session < 16; session += 2) {
            assertThat(apply(session, 2, 0, "b")).isEqualTo("applied");
        }
        assertThat(apply(last - 2, 1, 0, "a")).isEqualTo("UNKNOWN");
        assertThat(apply(last - 1, 1, 0, "a")).isEqualTo("applied");
        assertThat(apply(last, 1, 0, "a")).isEqualTo("applied");
    }

    @Test
    void theBoundInBytesCountsResultsUntilTheyAreSettled() {
        SessionBounds small = new SessionBounds(10, 1_100);
        long first = open(small);
        long second = open(small);
        for (int i = 1; i <= 50; i++) {
            assertThat(apply(second, i, i - 1, "x".repeat(400))).isEqualTo("applied");
        }
        assertThat(apply(second, 51, 49, "y".repeat(400))).isEqualTo("applied");
        assertThat(apply(first, 1, 0, "a")).isEqualTo("UNKNOWN");
        assertThat(apply(second, 51, 49, "y".repeat(400))).isEqualTo("was " + "y".repeat(400) + " at 53");
    }

    @Test
    void aResultOverTheWholeBoundEndsItsSession() {
        long session = open(new SessionBounds(10, 1_000));
        assertThat(apply(session, 1, 0, "x".repeat(2_000))).isEqualTo("applied");
        assertThat(apply(session, 1, 0, "x".repeat(2_000))).isEqualTo("UNKNOWN");
    }

    @Test
    void aResultOverTheWholeBoundEndsNoOtherSession() {
        SessionBounds small = new SessionBounds(10, 1_000);
        long other = open(small);
        long session = open(small);
        assertThat(apply(other, 1, 0, "a")).isEqualTo("applied");
        assertThat(apply(session, 1, 0, "x".repeat(2_000))).isEqualTo("applied");
        assertThat(apply(other, 1, 0, "a")).isEqualTo("was a at 3");
    }

    @Test
    void theNewestOpeningSaysTheBounds() {
        long first = open();
        long second = open();
        open(new SessionBounds(2, 1 << 20));
        assertThat(apply(first, 1, 0, "a")).isEqualTo("UNKNOWN");
        assertThat(apply(second, 1, 0, "b")).isEqualTo("applied");
    }

    /** A loaded table must behave like the saved one, and must be saved as the same bytes. */
    @Test
    void aSnapshotIsTheWholeOfIt() throws IOException {
        for (int seed = 1; seed <= 50; seed++) {
            Randomness random = Randomness.of(seed, "table");
            table = new SessionTable();
            index = 0;
            SessionBounds bounds = new SessionBounds(4, random.between(400, 2_000));
            SessionTable copy = null;
            for (int i = 0; i < 200; i++) {
                if (i == 100) {
                    copy = table(bytes(table));
                }
                Randomness same = Randomness.of(seed * 1_000L + i, "step");
                String there = step(same, bounds);
                if (copy != null) {
                    SessionTable original = table;
                    index--;
                    table = copy;
                    assertThat(step(Randomness.of(seed * 1_000L + i, "step"), bounds))
                            .as("seed %s", seed)
                            .isEqualTo(there);
                    table = original;
                    assertThat(bytes(copy)).as("seed %s", seed).isEqualTo(bytes(table));
                }
            }
        }
    }

    private String step(Randomness random, SessionBounds bounds) {
        if (random.chance(0.1)) {
            open(bounds);
            return "opened";
        }
        long session = Math.max(1, index - random.below(30));
        long sequence = random.between(1, 6);
        return apply(session, sequence, random.below(sequence), "x".repeat((int) random.below(60)));
    }

    @Test
    void whateverElseIsInASnapshotIsRefusedWithoutHarm() throws IOException {
        long session = open();
        apply(session, 1, 0, "a");
        apply(session, 2, 0, "null");
        byte[] right = bytes(table);
        for (int at = 0; at < right.length; at++) {
            byte[] cut = Arrays.copyOf(right, at);
            assertThatThrownBy(() -> table(cut)).isInstanceOfAny(MalformedException.class, EOFException.class);
            for (int bit = 0; bit < 8; bit++) {
                byte[] wrong = right.clone();
                wrong[at] ^= (byte) (1 << bit);
                try {
                    byte[] read = bytes(table(wrong));
                    assertThat(bytes(table(read))).isEqualTo(read);
                } catch (MalformedException | EOFException e) {
                    assertThat(e).isNotNull();
                }
            }
        }
    }

    /** A session with one result counts 193 bytes in memory, although it takes few bytes in a snapshot. */
    @Test
    void sessionsOverTheirBoundInBytesAreRefused() throws IOException {
        apply(open(), 1, 0, "a");
        for (int bound : new int[] {192, 193}) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            new SessionSnapshot(new SessionBounds(1, bound), table.kept().rows()).write(out);
            if (bound == 193) {
                assertThat(bytes(table(out.toByteArray()))).isEqualTo(out.toByteArray());
            } else {
                assertThatThrownBy(() -> table(out.toByteArray()))
                        .isInstanceOf(MalformedException.class)
                        .hasMessageContaining("exceed their limit");
            }
        }
    }

    @Test
    void whatIsNoEntryOfASessionIsSaid() {
        for (byte[] wrong : new byte[][] {{}, {1}, {2, 0}, {5}, {6}, {7}, SessionEntry.command(1, 1, 1, new byte[0])}) {
            assertThatThrownBy(() -> SessionEntry.commandIn(ByteBuffer.wrap(wrong)))
                    .isInstanceOf(MalformedException.class);
        }
        byte[] opening = SessionEntry.opening(new SessionBounds(7, 70));
        assertThat(SessionEntry.boundsIn(ByteBuffer.wrap(opening))).isEqualTo(new SessionBounds(7, 70));
    }

    /** A recovered cluster uses the indexes of lost entries again, and the client of a lost session may still run. */
    @Test
    void aSessionAfterARecoveryDoesNotGetTheNumberOfALostOne() {
        long lost = ((SessionVerdict.Opened) table.open(7, SessionBounds.DEFAULT)).session();
        table = new SessionTable();
        table.recoveredAt(List.of(5L));

        long fresh = ((SessionVerdict.Opened) table.open(7, SessionBounds.DEFAULT)).session();

        assertThat(fresh).isNotEqualTo(lost);
        assertThat(apply(lost, 1, 0, "a")).isNotEqualTo("applied");
        assertThat(apply(fresh, 1, 0, "a")).isEqualTo("applied");
    }
}
