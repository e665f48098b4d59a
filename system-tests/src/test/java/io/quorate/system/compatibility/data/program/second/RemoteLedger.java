package io.quorate.system.compatibility.data.program.second;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Query;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.system.compatibility.data.program.Ledger;
import io.quorate.system.compatibility.data.program.LedgerUser;

/** Uses the ledger of a service through a remote client. */
final class RemoteLedger extends LedgerUser {
    static final StateMachine<Ledger> PART =
            Ledger.COMMANDS.query(3, Lines.class).version(2).version(3);

    private final Client<Ledger> ledger;

    record Lines() implements Query<Ledger, String> {
        @Override
        public String ask(Ledger state) {
            return state.text();
        }
    }

    RemoteLedger(Client<?> client) {
        super(Coordination.of(client));
        ledger = client.part(PART);
    }

    @Override
    protected String propose(Command<Ledger, String> command) {
        return ledger.propose(command).join().orThrow();
    }

    @Override
    protected Session<Ledger> openSession() {
        return ledger.session().join();
    }

    @Override
    protected Session<Ledger> resume(SessionToken token) {
        return ledger.session(token);
    }

    @Override
    protected String lines() {
        return ledger.query(new Lines()).join().orThrow();
    }
}
