package io.quorate.system.compatibility.data.program.second;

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
import java.util.stream.IntStream;

/** Has a part with arrays in two lists. They never change, so all builds agree, whether their snapshots keep identity or not. */
public class SharedValues implements Host.Service {
    private static final StateMachine<Lists> PART = StateMachine.of(Lists::new).command(1, Share.class);

    /** The same part beside a database. */
    public static final class BesideDatabase extends SharedValues {
        @Override
        StateMachine<?> own() {
            return StateMachine.stored(SqliteStore::open);
        }
    }

    static final class Empty {}

    static final class Lists {
        private final List<long[]> first = new ArrayList<>();
        private final List<long[]> second = new ArrayList<>();

        String count() {
            return IntStream.range(0, first.size())
                            .filter(i -> first.get(i) == second.get(i))
                            .count() + " of " + first.size();
        }
    }

    record Share() implements Command<Lists, Long> {
        @Override
        public Long apply(Lists lists, Context context) {
            long[] value = {context.index()};
            lists.first.add(value);
            lists.second.add(value);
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
        Replica<Lists> part = replica.part(PART);
        Map<String, Operation> all = HostedReplica.operationsOf(replica, replica.part(Ledger.COMMANDS));
        all.put("share", args -> part.propose(new Share()).join().orThrow());
        all.put(
                "shared",
                args -> part.read(Lists::count, Consistency.LINEARIZABLE).join().orThrow());
        return all;
    }

    @Override
    public Map<String, Operation> connect(String address) {
        throw new UnsupportedOperationException("it has no remote clients");
    }
}
