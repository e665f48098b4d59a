package io.quorate.system.compatibility.data.program.second.next;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.store.sqlite.Sql;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.program.Operation;
import io.quorate.system.compatibility.data.program.second.Tables;
import java.nio.file.Path;
import java.util.Map;

/** A release of {@link Tables} whose next version has events, with a consumer. */
public final class EmittingTables implements Host.Service {
    private final Tables earlier = new Tables();

    record Announce(String text) implements Command<Sql, String> {
        @Override
        public String apply(Sql db, Context context) {
            context.emit(this);
            return text;
        }
    }

    private static StateMachine<Sql> withEvents(StateMachine<Sql> machine) {
        return machine.version(4).command(6, Announce.class).event(Announce.class, 1 << 20);
    }

    @Override
    public Map<String, Operation> start(Path settings) {
        return earlier.start(settings, EmittingTables::withEvents);
    }

    @Override
    public Map<String, Operation> connect(String address) {
        Client<Sql> client = Clients.to(address).connect(withEvents(earlier.machine()));
        return Map.of(
                "announce",
                args -> client.propose(new Announce(args.get(0))).join().orThrow(),
                "events",
                args -> client.events(Announce.class, 0).join().stream()
                        .map(event -> event.value().text())
                        .toList());
    }
}
