package io.quorate.system.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The selling side of an order book. Each mutable order is in the queue of its price level and in a map by id. A cancellation finds it
 * in the map, and a purchase in the queue, so both go wrong if a load turns it into two objects.
 */
abstract class Book {
    /** The number of applied commands. */
    int commands;
    /** A hash of all trades, so that a wrong trade shows in every later comparison of the states. */
    long tape;

    abstract void sell(int id, int price, int count);

    /** Returns the number of items that the order still offered. */
    abstract int cancel(int id);

    /** Buys the cheapest items, the oldest order first. */
    abstract List<Trade> buy(int count);

    /** Returns the open orders in the map. */
    abstract List<Integer> openIds();

    /** Returns the number of items in all price levels. */
    abstract int offered();

    static StateMachine<Book> withCommands(StateMachine<Book> machine) {
        return machine.command(1, Sell.class)
                .command(2, Cancel.class)
                .command(3, Buy.class)
                .command(4, FailingCancel.class)
                .query(5, Summarize.class)
                .value(10, Trade.class)
                .value(11, Summary.class);
    }

    record Trade(int order, int count) {}

    record Summary(int commands, long tape, List<Integer> openIds, int offered) {}

    /** Returns the order's id. */
    record Sell(int price, int count) implements Command<Book, Integer> {
        @Override
        public Integer apply(Book book, Context context) {
            book.sell(++book.commands, price, count);
            return book.commands;
        }
    }

    record Cancel(int id) implements Command<Book, Integer> {
        @Override
        public Integer apply(Book book, Context context) {
            book.commands++;
            return book.cancel(id);
        }
    }

    record Buy(int count) implements Command<Book, List<Trade>> {
        @Override
        public List<Trade> apply(Book book, Context context) {
            book.commands++;
            List<Trade> trades = book.buy(count);
            trades.forEach(trade -> book.tape = 31 * book.tape + 100L * trade.order + trade.count);
            return trades;
        }
    }

    /** Throws after it has changed the state, so that the leader must load a snapshot to undo it. */
    record FailingCancel(int id) implements Command<Book, Integer> {
        @Override
        public Integer apply(Book book, Context context) {
            book.cancel(id);
            throw new IllegalStateException("this cancellation always fails");
        }
    }

    record Summarize() implements Query<Book, Summary> {
        @Override
        public Summary ask(Book book) {
            return new Summary(book.commands, book.tape, book.openIds(), book.offered());
        }
    }

    /** Plain classes. An order refers back to its level, and a cancellation removes it from that level's queue. */
    static final class Plain extends Book {
        static final StateMachine<Book> MACHINE =
                withCommands(StateMachine.of(Plain::new)).value(20, Order.class).value(21, Level.class);

        final TreeMap<Integer, Order> byId = new TreeMap<>();
        final TreeMap<Integer, Level> levels = new TreeMap<>();

        static final class Order {
            final int id;
            final Level level;
            int left;

            Order(int id, Level level, int left) {
                this.id = id;
                this.level = level;
                this.left = left;
            }
        }

        static final class Level {
            final int price;
            final ArrayDeque<Order> queue = new ArrayDeque<>();
            int total;

            Level(int price) {
                this.price = price;
            }
        }

        @Override
        void sell(int id, int price, int count) {
            Order order = new Order(id, levels.computeIfAbsent(price, Level::new), count);
            order.level.queue.add(order);
            order.level.total += count;
            byId.put(id, order);
        }

        @Override
        int cancel(int id) {
            Order order = byId.get(id);
            return order == null ? 0 : take(order, order.left);
        }

        @Override
        List<Trade> buy(int count) {
            List<Trade> trades = new ArrayList<>();
            for (int wanted = count; wanted > 0 && !levels.isEmpty(); ) {
                Order order = levels.firstEntry().getValue().queue.element();
                int taken = take(order, Math.min(wanted, order.left));
                trades.add(new Trade(order.id, taken));
                wanted -= taken;
            }
            return trades;
        }

        private int take(Order order, int count) {
            order.left -= count;
            order.level.total -= count;
            if (order.left == 0) {
                byId.remove(order.id);
                order.level.queue.remove(order);
            }
            if (order.level.queue.isEmpty()) {
                levels.remove(order.level.price);
            }
            return count;
        }

        @Override
        List<Integer> openIds() {
            return List.copyOf(byId.keySet());
        }

        @Override
        int offered() {
            return levels.values().stream().mapToInt(level -> level.total).sum();
        }
    }

    /**
     * Mapped classes, whose bytes repeat an order in each place, so only a snapshot's notes keep its identity. A cancelled order stays in
     * its queue, with nothing left.
     */
    static final class Mapped extends Book {
        static final StateMachine<Book> MACHINE = withCommands(StateMachine.of(Mapped::new))
                .value(20, StoredOrder.class)
                .value(21, StoredLevel.class)
                .value(22, Order.class, StoredOrder.class, StoredOrder::of, Order::new)
                .value(23, Level.class, StoredLevel.class, StoredLevel::of, Level::of);

        final TreeMap<Integer, Order> byId = new TreeMap<>();
        final TreeMap<Integer, Level> levels = new TreeMap<>();

        static final class Order {
            final int id;
            int left;

            Order(StoredOrder stored) {
                id = stored.id;
                left = stored.left;
            }
        }

        static final class Level {
            final ArrayDeque<Order> queue = new ArrayDeque<>();

            static Level of(StoredLevel stored) {
                Level level = new Level();
                level.queue.addAll(stored.orders);
                return level;
            }
        }

        record StoredOrder(int id, int left) {
            static StoredOrder of(Order order) {
                return new StoredOrder(order.id, order.left);
            }
        }

        record StoredLevel(List<Order> orders) {
            static StoredLevel of(Level level) {
                return new StoredLevel(List.copyOf(level.queue));
            }
        }

        @Override
        void sell(int id, int price, int count) {
            Order order = new Order(new StoredOrder(id, count));
            levels.computeIfAbsent(price, any -> new Level()).queue.add(order);
            byId.put(id, order);
        }

        @Override
        int cancel(int id) {
            Order order = byId.get(id);
            return order == null ? 0 : take(order, order.left);
        }

        @Override
        List<Trade> buy(int count) {
            List<Trade> trades = new ArrayList<>();
            for (int wanted = count; wanted > 0 && !levels.isEmpty(); ) {
                Map.Entry<Integer, Level> best = levels.firstEntry();
                Order order = best.getValue().queue.peek();
                if (order == null) {
                    levels.remove(best.getKey());
                } else if (order.left == 0) {
                    best.getValue().queue.remove();
                } else {
                    int taken = take(order, Math.min(wanted, order.left));
                    trades.add(new Trade(order.id, taken));
                    wanted -= taken;
                }
            }
            return trades;
        }

        private int take(Order order, int count) {
            order.left -= count;
            if (order.left == 0) {
                byId.remove(order.id);
            }
            return count;
        }

        @Override
        List<Integer> openIds() {
            return List.copyOf(byId.keySet());
        }

        @Override
        int offered() {
            return levels.values().stream()
                    .flatMap(level -> level.queue.stream())
                    .mapToInt(order -> order.left)
                    .sum();
        }
    }
}
