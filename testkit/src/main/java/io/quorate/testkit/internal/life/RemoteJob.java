package io.quorate.testkit.internal.life;

import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.Session.Answer;
import io.quorate.api.SessionToken;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Ledger.View;
import io.quorate.testkit.sim.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands of one explicit session, whose token moves between remote clients. It ends at the first other answer. */
final class RemoteJob {
    private final RemoteHistory history;
    private final boolean mayBeForgotten;
    private final int losses;
    private final List<String> commands;
    /** The operation of each sequence, from 1. */
    private final List<Operation> operations = new ArrayList<>();

    private RemoteUser user;
    private Optional<Session<Ledger>> session = Optional.empty();
    private boolean hasMoved;
    private boolean isOver;

    RemoteJob(RemoteHistory history, RemoteUser user, boolean mayBeForgotten) {
        this.history = history;
        this.user = user;
        this.losses = history.losses;
        this.mayBeForgotten = mayBeForgotten;
        this.commands = history.newOrder(false);
    }

    void open() {
        history.expect(user.process.name, "a session", user.client.session(), opened -> {
            session = Optional.of(opened);
            sendFrom(1);
        });
    }

    boolean isOver() {
        return isOver || losses < history.losses;
    }

    void propose(String command) {
        commands.add(command);
        operations.add(history.begin(user.process.name, Optional.of(command)));
        sendFrom(operations.size());
    }

    /** Continues on another client, which repeats the commands after the token. */
    void moveTo(RemoteUser next) {
        session.ifPresent(old -> {
            SessionToken token = old.token();
            try {
                session = Optional.of(next.client.session(token));
            } catch (IllegalArgumentException e) {
                Invariant.check(
                        history.losses > 0, e::getMessage); // Only one of the clients has found the new cluster.
                return;
            }
            user = next;
            hasMoved = true;
            old.close();
            history.count("session moved");
            sendFrom((int) token.next());
        });
    }

    private void sendFrom(int first) {
        session.ifPresent(used -> {
            for (int sequence = first; sequence <= operations.size(); sequence++) {
                Operation operation = operations.get(sequence - 1);
                history.expect(
                        user.process.name,
                        "a command in a session",
                        used.propose(sequence, Ledger.command(commands.get(sequence - 1))),
                        answer -> {
                            if (session.orElseThrow().equals(used)) {
                                answered(operation, answer);
                            }
                        });
            }
        });
    }

    private void answered(Operation operation, Answer<View> answer) {
        history.count("session " + answer.getClass().getSimpleName());
        if (answer instanceof Answer.Applied<View> applied) {
            Outcome<View> outcome = new Outcome.Decided<>(applied.index(), applied.result());
            Invariant.check(
                    !operation.isDecided() || operation.outcome().orElseThrow().equals(outcome),
                    () -> "the repetition of " + operation + " gives " + answer);
            if (!operation.isDecided()) {
                user.ended(operation, outcome);
            }
            return;
        }
        isOver = true;
        // After a move, the answer says nothing about the attempts of the former client.
        Invariant.check(
                hasMoved || mayBeForgotten || !(answer instanceof Answer.Forgotten),
                () -> operation + " ends as " + answer);
        if (!hasMoved && answer instanceof Answer.Refused<View> refused) {
            history.end(operation, new Outcome.Dropped<>(refused.reason()));
        }
    }
}
