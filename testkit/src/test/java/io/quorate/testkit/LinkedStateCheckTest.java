package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.AfterLoad;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.check.MachineChecks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** An order book of plain objects, with shared orders, cycles and a long chain. */
class LinkedStateCheckTest {
    private static final int CHAIN = 1_000;

    /** Has a mapping, so the check also compares the properties of all objects. */
    record Price(long cents) {}

    static final class Level {
        final ArrayDeque<Order> queue = new ArrayDeque<>();
        Price price = new Price(1);
    }

    static final class Order {
        long id;
        int open = 10;
        Level level;
        Order previous;
        Order next;
    }

    static final class Book {
        final TreeMap<Long, Order> byId = new TreeMap<>();
        final TreeMap<Long, Level> levels = new TreeMap<>();
        final transient HashMap<Long, Order> unfilled = new HashMap<>();
        Order newest;
        transient int fills;

        @AfterLoad
        void index() {
            byId.values().stream().filter(order -> order.open > 0).forEach(order -> unfilled.put(order.id, order));
        }

        void add(Level level) {
            Order order = new Order();
            order.id = byId.size();
            order.level = level;
            order.previous = newest;
            if (newest != null) {
                newest.next = order;
            }
            newest = order;
            level.queue.add(order);
            byId.put(order.id, order);
            unfilled.put(order.id, order);
        }

        Order fill(long price) {
            Order order = levels.containsKey(price) ? levels.get(price).queue.poll() : null;
            if (order != null) {
                order.open = 0;
                unfilled.remove(order.id);
            }
            return order;
        }
    }

    record Place(long price, int count) implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            Level level = book.levels.computeIfAbsent(price, any -> new Level());
            for (int i = 0; i < count; i++) {
                book.add(level);
            }
            return null;
        }
    }

    record Fill(long price) implements Command<Book, Boolean> {
        @Override
        public Boolean apply(Book book, Context context) {
            return book.fill(price) != null;
        }
    }

    /** Depends on a transient counter. */
    record FillWrongly() implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            book.newest.open = ++book.fills;
            return null;
        }
    }

    private static final StateMachine<Book> MACHINE = StateMachine.of(Book::new)
            .command(1, Place.class)
            .command(2, Fill.class)
            .command(3, FillWrongly.class)
            .value(4, Order.class)
            .value(5, Level.class)
            .value(6, Price.class, Long.class, Price::cents, Price::new);

    private static List<String> warnings(List<Command<Book, ?>> commands) {
        List<String> warnings = new ArrayList<>();
        MachineChecks.run(MACHINE, commands, List.of(), warnings::add);
        return warnings;
    }

    @Test
    void aBookWithSharedOrdersAndCyclesPasses() {
        assertThat(warnings(List.of(new Place(1, 2), new Place(2, 1), new Fill(1), new Place(1, 1), new Fill(2))))
                .isEmpty();
    }

    @Test
    void aReadMustNotReturnAnOrder() {
        List<Command<Book, ?>> commands = List.of(new Place(1, 1), new Fill(1));

        assertThatThrownBy(() -> StateMachineCheck.run(MACHINE, commands, book -> book.newest))
                .hasMessageContainingAll("The answer of read 1", "byId", "Return a copy");
    }

    @Test
    void aLongChainPasses() {
        assertThat(warnings(List.of(new Place(1, CHAIN), new Fill(1)))).isEmpty();
    }

    @Test
    void aDifferenceAtTheEndOfALongChainGetsAShortMessage() {
        assertThatThrownBy(() -> warnings(List.of(new Place(1, CHAIN), new FillWrongly(), new FillWrongly())))
                .hasMessageContainingAll("field byId ", "open=2", "open=1", "field fills ", "Remove transient")
                .message()
                .hasSizeLessThan(2_000);
    }
}
