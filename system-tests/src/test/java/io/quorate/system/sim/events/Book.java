package io.quorate.system.sim.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.api.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The application of the tests of events. It numbers its trades from 1. */
final class Book {
    static final StateMachine<Book> TYPES = StateMachine.of(Book::new)
            .command(1, Place.class)
            .command(2, Publish.class)
            .command(3, Fail.class)
            .command(4, Schedule.class)
            .value(20, Trade.class)
            .value(21, Quote.class);
    static final StateMachine<Book> MACHINE = TYPES.event(Trade.class, 1 << 20).event(Quote.class, 50_000);

    long trades;

    sealed interface Market {}

    record Trade(long number) implements Market {}

    record Quote(byte[] depth) implements Market {}

    record Place(int trades) implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            for (int i = 0; i < trades; i++) {
                context.emit(new Trade(++book.trades));
            }
            return null;
        }
    }

    record Publish(int bytes) implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            context.emit(new Quote(new byte[bytes]));
            return null;
        }
    }

    /** Emits a trade, and then a text. Neither a text nor null is an event. */
    record Fail(boolean withNull) implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            context.emit(new Trade(-1));
            context.emit(withNull ? null : "text");
            return null;
        }
    }

    record Schedule() implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            context.after(Duration.ofSeconds(1), new Place(1));
            return null;
        }
    }

    /** Reads the trades after a position, up to the one with a number. */
    static List<Event<Trade>> read(Client<?> client, long after, long last) {
        List<Event<Trade>> all =
                new ArrayList<>(client.events(Trade.class, after).join());
        while (all.get(all.size() - 1).value().number() < last) {
            all.addAll(client.events(Trade.class, end(all)).join());
        }
        return all;
    }

    static long end(List<? extends Event<?>> events) {
        return events.get(events.size() - 1).position();
    }

    static List<Long> numbers(List<Event<Trade>> events) {
        return events.stream().map(event -> event.value().number()).toList();
    }

    static EventsLostException lost(CompletableFuture<?> events) {
        Throwable thrown = catchThrowable(events::join);
        assertThat(thrown).hasCauseInstanceOf(EventsLostException.class);
        return (EventsLostException) thrown.getCause();
    }
}
