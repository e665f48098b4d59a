package io.quorate.examples.recipes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps each mutable order both in its price level and in a map by id. */
final class OrderBook {
    // @start region=plain
    static final class Order {
        long id;
        int left;
        Level level;
    }

    static final class Level {
        long price;
        final LinkedHashSet<Order> queue = new LinkedHashSet<>();
    }

    final TreeMap<Long, Order> byId = new TreeMap<>();
    final TreeMap<Long, Level> byPrice = new TreeMap<>();

    void remove(Order order) {
        byId.remove(order.id);
        order.level.queue.remove(order);
        if (order.level.queue.isEmpty()) {
            byPrice.remove(order.level.price);
        }
    }

    static final StateMachine<OrderBook> MACHINE = StateMachine.of(OrderBook::new)
            .command(1, Sell.class)
            .command(2, Cancel.class)
            .command(3, BuyOne.class)
            .value(20, Order.class)
            .value(21, Level.class);
    // @end region=plain

    /** Returns the order's id. */
    record Sell(long price, int count) implements Command<OrderBook, Long> {
        Sell {
            if (count < 1) {
                throw new IllegalArgumentException("the count must be positive");
            }
        }

        @Override
        public Long apply(OrderBook book, Context context) {
            Order order = new Order();
            order.id = context.index();
            order.left = count;
            order.level = book.byPrice.computeIfAbsent(price, any -> new Level());
            order.level.price = price;
            order.level.queue.add(order);
            book.byId.put(order.id, order);
            return order.id;
        }
    }

    /** Returns false if the order is not open. */
    record Cancel(long id) implements Command<OrderBook, Boolean> {
        @Override
        public Boolean apply(OrderBook book, Context context) {
            Order order = book.byId.get(id);
            if (order != null) {
                book.remove(order);
            }
            return order != null;
        }
    }

    /** Buys one item from the oldest order with the lowest price, and returns that order's id. */
    record BuyOne() implements Command<OrderBook, Optional<Long>> {
        @Override
        public Optional<Long> apply(OrderBook book, Context context) {
            if (book.byPrice.isEmpty()) {
                return Optional.empty();
            }
            Order order = book.byPrice.firstEntry().getValue().queue.iterator().next();
            if (--order.left == 0) {
                book.remove(order);
            }
            return Optional.of(order.id);
        }
    }
}
