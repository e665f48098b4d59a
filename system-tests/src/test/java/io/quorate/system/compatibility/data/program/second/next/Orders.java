package io.quorate.system.compatibility.data.program.second.next;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.program.HostedReplica;
import io.quorate.system.compatibility.data.program.Ledger;
import io.quorate.system.compatibility.data.program.Operation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Has a part that emits events, and whose plain objects are shared and form cycles. */
public class Orders implements Host.Service {
    private static final StateMachine<Shop> PART = StateMachine.of(Shop::new)
            .command(1, Place.class)
            .value(2, Order.class)
            .value(3, Customer.class)
            .event(Place.class, 1 << 20);

    /** The same part beside a database. */
    public static final class BesideDatabase extends Orders {
        @Override
        StateMachine<?> own() {
            return StateMachine.stored(SqliteStore::open);
        }
    }

    static final class Empty {}

    static final class Customer {
        private final List<Order> orders = new ArrayList<>();
    }

    static final class Order {
        private final String item;
        private final Customer customer;

        Order(String item, Customer customer) {
            this.item = item;
            this.customer = customer;
        }
    }

    static final class Shop {
        private final Customer customer = new Customer();
        private final Map<String, Order> byItem = new TreeMap<>();

        /** Returns the items of the orders whose references all lead to the same objects. */
        String linked() {
            return customer.orders.stream()
                    .filter(order -> order.equals(byItem.get(order.item)) && order.customer.equals(customer))
                    .map(order -> order.item)
                    .toList()
                    .toString();
        }
    }

    record Place(String item) implements Command<Shop, Long> {
        @Override
        public Long apply(Shop shop, Context context) {
            Order order = new Order(item, shop.customer);
            shop.customer.orders.add(order);
            shop.byItem.put(item, order);
            context.emit(this);
            return context.index();
        }
    }

    StateMachine<?> own() {
        return StateMachine.of(Empty::new);
    }

    @Override
    public Map<String, Operation> start(Path settings) {
        Replica<?> replica = Quorate.start(
                settings,
                own().with(100, Coordination.MACHINE).with(101, Ledger.COMMANDS).with(102, PART));
        Replica<Shop> shop = replica.part(PART);
        Map<String, Operation> all = HostedReplica.operationsOf(replica, replica.part(Ledger.COMMANDS));
        all.put("order", args -> shop.propose(new Place(args.get(0))).join().orThrow());
        all.put("linked", args -> linked(shop));
        all.put("events", args -> events(shop));
        return all;
    }

    private static String linked(Replica<Shop> shop) {
        return shop.read(Shop::linked, Consistency.LINEARIZABLE).join().orThrow();
    }

    private static String events(Replica<Shop> shop) {
        linked(shop); // After a linearizable read, the replica has all events.
        return shop.events(Place.class, 0).join().stream()
                .map(event -> event.value().item() + " " + event.position() + " " + event.index() + " " + event.date())
                .collect(Collectors.joining(", "));
    }

    @Override
    public Map<String, Operation> connect(String address) {
        throw new UnsupportedOperationException("it has no remote clients");
    }
}
