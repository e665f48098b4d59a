package seats;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The state, with its commands and queries. */
public final class Seats {
    private final TreeMap<Integer, String> owners = new TreeMap<>();
    private final TreeSet<Integer> unmailed = new TreeSet<>();

    record Mail(int seat, String owner) {}

    /** Returns true if the seat now belongs to this owner. */
    record Reserve(int seat, String owner) implements Command<Seats, Boolean> {
        @Override
        public Boolean apply(Seats state, Context context) {
            if (state.owners.putIfAbsent(seat, owner) == null) {
                state.unmailed.add(seat);
            }
            return state.owners.get(seat).equals(owner);
        }
    }

    record Mailed(int seat) implements Command<Seats, Boolean> {
        @Override
        public Boolean apply(Seats state, Context context) {
            return state.unmailed.remove(seat);
        }
    }

    record Owner(int seat) implements Query<Seats, Optional<String>> {
        @Override
        public Optional<String> ask(Seats state) {
            return Optional.ofNullable(state.owners.get(seat));
        }
    }

    record NextMail() implements Query<Seats, Optional<Mail>> {
        @Override
        public Optional<Mail> ask(Seats state) {
            return state.unmailed.stream().findFirst().map(seat -> new Mail(seat, state.owners.get(seat)));
        }
    }

    static final StateMachine<Seats> MACHINE = StateMachine.of(Seats::new)
            .command(1, Reserve.class)
            .command(2, Mailed.class)
            .query(3, Owner.class)
            .query(4, NextMail.class)
            .value(5, Mail.class);
}
