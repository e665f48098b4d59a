package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.internal.shape.Shape;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AnswerReaderTest {
    interface Returning<R> extends Command<Object, R> {
        @Override
        default R apply(Object state, Context context) {
            return null;
        }
    }

    record Seat(int row) {}

    record Book(List<Seat> seats) implements Returning<List<Seat>> {}

    record Clear() implements Returning<Void> {}

    private static final class Next {
        record Seat(long row, @Since(2) List<Seat> near) {}

        record Book(List<Seat> seats, @Since(2) String guest) implements Returning<List<Seat>> {}

        record Clear() implements Returning<Long> {}

        record Refund() implements Returning<Void> {}
    }

    private static final RequestFormats OLDER = RequestFormats.of(StateMachine.of(Object::new)
            .with(
                    100,
                    StateMachine.of(Object::new)
                            .command(1, Book.class)
                            .command(2, Clear.class)
                            .value(20, Seat.class)));
    private static final RequestFormats NEWER = RequestFormats.of(StateMachine.of(Object::new)
            .with(
                    100,
                    StateMachine.of(Object::new)
                            .command(1, Next.Book.class)
                            .command(2, Next.Clear.class)
                            .value(20, Next.Seat.class)
                            .version(2)
                            .command(3, Next.Refund.class)));

    private static final List<Next.Seat> SEATS =
            List.of(new Next.Seat(1, List.of(new Next.Seat(9, List.of()))), new Next.Seat(2, List.of()));
    private static final Next.Book BOOK = new Next.Book(SEATS, "ann");
    private static final Book KNOWN = new Book(List.of(new Seat(1), new Seat(2)));
    private static final byte[] RESULT = NEWER.commands().encodeResult(BOOK, SEATS);

    private final AnswerReader reader = new AnswerReader(OLDER, NEWER.shape());

    private static ByteBuffer encoded(Command<?, ?> command) {
        return ByteBuffer.wrap(NEWER.commands().encode(command));
    }

    @Test
    void onlyAClientLeavesOutNewComponents() {
        assertThat(reader.command(encoded(BOOK))).contains(KNOWN);
        assertThat(reader.result(KNOWN, 5, RESULT)).isEqualTo(KNOWN.seats());
        assertThatThrownBy(() -> OLDER.commands().decode(encoded(BOOK))).isInstanceOf(MalformedException.class);
        assertThatThrownBy(() -> OLDER.commands().decodeResult(KNOWN, RESULT))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("Book was applied");
    }

    static class Guest {
        int age;
    }

    static class NextGuest {
        @Since(2)
        String address = "here";

        int age = 7;
    }

    static final class Member extends NextGuest {}

    record Invite() implements Returning<List<Guest>> {}

    record NextInvite() implements Returning<List<NextGuest>> {}

    @Test
    void aClientLeavesOutTheNewFieldsOfAPlainClassButKnowsNoNewSubclass() {
        RequestFormats older = RequestFormats.of(
                StateMachine.of(Object::new).command(1, Invite.class).value(2, Guest.class));
        RequestFormats newer = RequestFormats.of(StateMachine.of(Object::new)
                .command(1, NextInvite.class)
                .value(2, NextGuest.class)
                .version(2)
                .value(3, Member.class));
        AnswerReader ofGuests = new AnswerReader(older, newer.shape());
        byte[] guests = newer.commands().encodeResult(new NextInvite(), Arrays.asList(new NextGuest(), null));
        byte[] members = newer.commands().encodeResult(new NextInvite(), List.of(new Member()));

        assertThat((List<?>) ofGuests.result(new Invite(), 5, guests))
                .map(one -> one == null ? 0 : ((Guest) one).age)
                .containsExactly(7, 0);
        assertThatThrownBy(() -> ofGuests.result(new Invite(), 5, members)).hasMessageContaining("the class Member");
    }

    @Test
    void anUnknownCommandDiffersFromAnUnreadableOne() {
        assertThat(reader.command(encoded(new Next.Refund()))).isEmpty();
        assertThat(reader.command(ByteBuffer.wrap(new byte[] {101, 1, 1}))).isEmpty();
        ByteBuffer tooWide = encoded(new Next.Book(List.of(new Next.Seat(1L << 40, List.of())), null));
        assertThatThrownBy(() -> reader.command(tooWide))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("out of range");
    }

    @Test
    void aConstructorThatReplacesADefaultGivesAnOlderCommandTheNewVersion() {
        record Clear(@Since(2) String by) implements Returning<Void> {
            Clear {
                by = by == null ? "nobody" : by;
            }
        }
        CommandFormat node = RequestFormats.of(
                        StateMachine.of(Object::new).command(2, Clear.class).version(2))
                .commands();
        byte[] older = {2, 1};
        Command<?, ?> command = node.decode(ByteBuffer.wrap(older));
        assertThat(node.version(command)).isEqualTo(2);
        assertThat(node.encode(command)).isNotEqualTo(older);
    }

    @Test
    void aClientThatExpectsNoResultIgnoresOne() {
        byte[] count = NEWER.commands().encodeResult(new Next.Clear(), 300L);
        assertThat(reader.result(new Clear(), 5, count)).isNull();
    }

    @Test
    void surplusBytesAreNotTakenForAComponent() {
        assertThatThrownBy(() -> reader.result(KNOWN, 5, Arrays.copyOf(RESULT, RESULT.length + 1)))
                .hasMessageContainingAll("Book was applied at index 5", "1 bytes too many");
    }

    @Test
    void eachFailureAfterDamageSaysThatTheCommandWasApplied() {
        Random random = new Random(1);
        String types = NEWER.shape().sharedText();
        int failures = 0;
        for (int round = 0; round < 3_000; round++) {
            byte[] bytes = RESULT.clone();
            bytes[random.nextInt(bytes.length)] += (byte) (round % 2 * random.nextInt());
            String damaged = List.of("List#list<Seat#20>", "Seat#20", "long").get(random.nextInt(3));
            String instead = List.of("Seat#20", "Seat#77", "T#parameter-1", "List#list<", "long[]", "X#any", "Unknown")
                    .get(random.nextInt(7));
            Shape shape = Shape.parse(round % 3 == 0 ? types : types.replace(damaged, instead));
            try {
                new AnswerReader(OLDER, shape).result(KNOWN, 5, bytes);
            } catch (IllegalStateException e) {
                assertThat(e).hasMessageContaining("was applied at index 5");
                failures++;
            }
        }
        assertThat(failures).isBetween(1_000, 2_900);
    }
}
