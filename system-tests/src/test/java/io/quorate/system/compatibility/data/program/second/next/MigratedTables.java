package io.quorate.system.compatibility.data.program.second.next;

import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.program.Operation;
import io.quorate.system.compatibility.data.program.second.Tables;
import java.nio.file.Path;
import java.util.Map;

/** The next release of {@link Tables}. */
public final class MigratedTables implements Host.Service {
    private final Tables earlier = new Tables();

    @Override
    public Map<String, Operation> start(Path settings) {
        return earlier.start(
                settings,
                machine -> machine.version(4).failingAlone().migration((db, context) -> {
                    db.update("create table migrated(note text)");
                    db.update("insert into migrated values(?)", "in version " + context.version());
                }));
    }

    @Override
    public Map<String, Operation> connect(String address) {
        return earlier.connect(address);
    }
}
