package io.quorate.system.states;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Mutable orders that wait in a queue, and are found by their id. */
final class OrderBooks {
    private OrderBooks() {}

    static final class Order {
        int open;

        Order(int open) {
            this.open = open;
        }
    }

    abstract static class Book {
        final TreeMap<String, Order> byId = new TreeMap<>();

        abstract void enqueue(String id);

        abstract Order first();
    }

    static final class QueueOfOrders extends Book {
        final ArrayDeque<Order> bids = new ArrayDeque<>();

        @Override
        void enqueue(String id) {
            bids.add(byId.get(id));
        }

        @Override
        Order first() {
            return bids.remove();
        }
    }

    record Place(String id) implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            book.byId.put(id, new Order(10));
            book.enqueue(id);
            return null;
        }
    }

    record Fill(int amount) implements Command<Book, Integer> {
        @Override
        public Integer apply(Book book, Context context) {
            return book.first().open -= amount;
        }
    }

    static Program<Book> of(Supplier<Book> empty) {
        return new Program<>(
                () -> StateMachine.of(empty::get)
                        .command(1, Place.class)
                        .command(2, Fill.class)
                        .value(3, Order.class, Integer.class, order -> order.open, Order::new),
                List.of(new Place("secret"), new Fill(3)));
    }
}
