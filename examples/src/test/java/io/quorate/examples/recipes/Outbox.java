package io.quorate.examples.recipes;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Hands each mail to one of several workers, and to another worker if the first does not confirm it in time. */
final class Outbox {
    private final TreeMap<Long, Mail> waiting = new TreeMap<>();
    private final TreeMap<Long, Mail> claimed = new TreeMap<>();

    record Mail(long id, String text) {}

    record Order(String item) implements Command<Outbox, Void> {
        @Override
        public Void apply(Outbox state, Context context) {
            long id = context.fencingNumber();
            state.waiting.put(id, new Mail(id, "You have ordered " + item));
            return null;
        }
    }

    record Claim() implements Command<Outbox, Optional<Mail>> {
        @Override
        public Optional<Mail> apply(Outbox state, Context context) {
            if (state.waiting.isEmpty()) {
                return Optional.empty();
            }
            Mail mail = state.waiting.remove(state.waiting.firstKey());
            state.claimed.put(mail.id(), mail);
            context.after(Duration.ofSeconds(30), new Expire(mail.id()));
            return Optional.of(mail);
        }
    }

    record Expire(long id) implements Command<Outbox, Void> {
        @Override
        public Void apply(Outbox state, Context context) {
            Mail unconfirmed = state.claimed.remove(id);
            if (unconfirmed != null) {
                state.waiting.put(id, unconfirmed);
            }
            return null;
        }
    }

    record Sent(long id) implements Command<Outbox, Void> {
        @Override
        public Void apply(Outbox state, Context context) {
            state.claimed.remove(id);
            state.waiting.remove(id); // The claim may have expired meanwhile.
            return null;
        }
    }

    record NextMail() implements Query<Outbox, Optional<Long>> {
        @Override
        public Optional<Long> ask(Outbox state) {
            return state.waiting.keySet().stream().findFirst();
        }
    }

    static final StateMachine<Outbox> MACHINE = StateMachine.of(Outbox::new)
            .command(1, Order.class)
            .command(2, Claim.class)
            .command(3, Expire.class)
            .command(4, Sent.class)
            .query(10, NextMail.class)
            .value(20, Mail.class);

    // @start region=worker
    static void sendNext(Client<Outbox> client, Consumer<Mail> receiver) {
        client.watch(new NextMail()).join(); // Wakes all idle workers. The claim decides between them.
        if (client.propose(new Claim()).join() instanceof Outcome.Decided<Optional<Mail>> claim
                && claim.result().isPresent()) {
            Mail mail = claim.result().get();
            receiver.accept(mail);
            client.propose(new Sent(mail.id())).join(); // If this command is lost, the claim expires.
        }
    }
    // @end region=worker

    /** Stands for the other system, which ignores an id that it has seen before. */
    static final class Receiver implements Consumer<Mail> {
        private final Set<Long> seen = new HashSet<>();
        final List<String> delivered = new ArrayList<>();

        @Override
        public synchronized void accept(Mail mail) {
            if (seen.add(mail.id())) {
                delivered.add(mail.text());
            }
        }
    }
}
