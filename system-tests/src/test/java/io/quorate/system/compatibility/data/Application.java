package io.quorate.system.compatibility.data;

import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** The applications of the package {@code program}. Most have the ledger and coordination. {@link StoredSamples} keeps their names. */
enum Application {
    LEDGER("Ledger", "", false),
    EVERYDAY("second.Everyday", "everydayValues", false),
    SQLITE("second.Tables", "database", true),
    ROCKSDB("second.SortedKeys", "database", true),
    FAILING_MEMORY("third.NotesInMemory", "", false),
    FAILING_SQLITE("third.NotesInSqlite", "", true),
    FAILING_ROCKSDB("third.NotesInRocks", "", true),
    /** The ledger in a {@link JoinedCluster}. */
    AUTOPILOT("Ledger", "", false),
    /** A service whose addresses have the number of a group, so that each connection begins with a prefix. */
    GROUP("second.Everyday", "everydayValues", false),
    /** The ledger in a {@link RestoredCopy}. */
    COPY("Ledger", "", false),
    /** An application whose log has {@link RefusedCommands}. */
    REFUSALS("third.NotesInMemory", "", false),
    /** The ledger in a {@link RestoredCopy} that was rolled forward to a point in the original's log. */
    POINT("Ledger", "", false),
    /** The ledger with its log in a {@code TableStorage}, which needs the examples on the class path. */
    TABLES("Ledger", "", false),
    /** An application with {@link WrittenEvents}. */
    EVENTS_MEMORY("second.next.Orders", "", false),
    EVENTS_SQLITE("second.next.Orders$BesideDatabase", "", true),
    /** The applications of {@link DroppedFailingAloneTest}, which have no ledger. */
    BANK("third.SqlProgram$Bank", "", true),
    TUTORIAL("third.SqlProgram$Tutorial", "", true),
    STRICT_SQL("third.SqlProgram$Strict", "", true);

    private final String program;
    /** The right that remote clients need for its own commands; empty if it has no such clients. */
    private final String right;

    private final boolean isStored;

    Application(String program, String right, boolean isStored) {
        this.program = program;
        this.right = right;
        this.isStored = isStored;
    }

    /** Returns the applications of the tests beside the baseline. {@link StoredSamplesWriter} adds more. */
    static List<Application> usual() {
        return List.copyOf(EnumSet.range(EVERYDAY, REFUSALS));
    }

    /** Returns the name of its class below the package {@code program}. */
    String program() {
        return program;
    }

    boolean isService() {
        return !right.isEmpty();
    }

    boolean isStored() {
        return isStored;
    }

    /** True if it can have {@link FailedEntries}. */
    boolean failsAlone() {
        return EnumSet.range(FAILING_MEMORY, FAILING_ROCKSDB).contains(this);
    }

    String newAddress() {
        return FreePorts.address() + (this == GROUP ? "/7" : "");
    }

    /** Returns its own settings for the node with this directory. */
    String settings(Path node) {
        String clients = "quorate.clients.allow.anonymous = [" + right + ", ledger, coordination, subscribe]\n";
        String state = "quorate.state.directory = \"" + database(node) + "\"\n";
        String tables = "quorate { storage = mvstore, storage-mvstore.directory = \"" + node + "\" }\n";
        return (isService() ? clients : "") + (isStored() ? state : "") + (this == TABLES ? tables : "");
    }

    static Path database(Path node) {
        return node.resolve("state");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
