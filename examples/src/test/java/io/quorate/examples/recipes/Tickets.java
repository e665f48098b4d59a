package io.quorate.examples.recipes;

import io.quorate.api.AfterLoad;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Keeps each ticket in one stored map, and finds it by its owner through an index of keys. */
final class Tickets {
    record Ticket(String owner, String title) {}

    // @start region=index
    final TreeMap<Long, Ticket> byId = new TreeMap<>();
    final transient TreeMap<String, TreeSet<Long>> byOwner = new TreeMap<>();

    @AfterLoad
    void rebuildIndex() {
        byId.forEach(this::index);
    }

    void put(long id, Ticket ticket) {
        Ticket old = byId.put(id, ticket);
        if (old != null) {
            byOwner.get(old.owner()).remove(id);
            byOwner.remove(old.owner(), Set.of()); // A rebuilt index has no empty sets.
        }
        index(id, ticket);
    }

    private void index(long id, Ticket ticket) {
        byOwner.computeIfAbsent(ticket.owner(), any -> new TreeSet<>()).add(id);
    }
    // @end region=index

    record Put(long id, Ticket ticket) implements Command<Tickets, Void> {
        @Override
        public Void apply(Tickets tickets, Context context) {
            tickets.put(id, ticket);
            return null;
        }
    }

    static final StateMachine<Tickets> MACHINE =
            StateMachine.of(Tickets::new).command(1, Put.class).value(2, Ticket.class);
}
