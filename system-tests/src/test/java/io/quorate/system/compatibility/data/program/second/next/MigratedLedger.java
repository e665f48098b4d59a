package io.quorate.system.compatibility.data.program.second.next;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.program.HostedReplica;
import io.quorate.system.compatibility.data.program.Ledger;
import io.quorate.system.compatibility.data.program.Operation;
import java.nio.file.Path;
import java.util.Map;

/** The next release of the {@link Ledger}. This package is compiled only against the present build. */
public final class MigratedLedger implements Host.Service {
    private static final StateMachine<Ledger> MACHINE = Ledger.MACHINE
            .version(4)
            .failingAlone()
            .migration((ledger, context) -> ledger.append("migrated", context))
            .command(3, AppendAndThrow.class);

    record AppendAndThrow(String name) implements Command<Ledger, String> {
        @Override
        public String apply(Ledger ledger, Context context) {
            throw new IllegalArgumentException(ledger.append(name, context));
        }
    }

    @Override
    public Map<String, Operation> start(Path settings) {
        Replica<Ledger> replica = Quorate.start(settings, MACHINE);
        Map<String, Operation> all = HostedReplica.operationsOf(replica, replica);
        all.put(
                "append-and-throw",
                args -> replica.propose(new AppendAndThrow(args.get(0))).join().orThrow());
        return all;
    }

    @Override
    public Map<String, Operation> connect(String address) {
        throw new UnsupportedOperationException("the ledger has no remote clients");
    }
}
