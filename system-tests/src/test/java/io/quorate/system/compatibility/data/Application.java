package io.quorate.system.compatibility.data;

import io.quorate.system.compatibility.Baseline;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The applications of the package {@code program}. Each has the ledger and coordination. */
enum Application {
    /** Uses only what release 0.1.0 had. All others are services with remote clients. */
    LEDGER("Ledger", ""),
    EVERYDAY("Everyday", "everydayValues"),
    SQLITE("Tables", "database"),
    ROCKSDB("SortedKeys", "database");

    private final String program;
    private final String right;

    Application(String program, String right) {
        this.program = program;
        this.right = right;
    }

    /** Returns the applications that cover what a release can store. */
    static List<Application> of(Baseline release) {
        return Baseline.since("0.2.0").contains(release) ? List.of(EVERYDAY, SQLITE, ROCKSDB) : List.of(LEDGER);
    }

    /** Returns the simple name of its class. */
    String program() {
        return program;
    }

    boolean isService() {
        return this != LEDGER;
    }

    boolean isStored() {
        return right.equals("database");
    }

    /** Returns its own settings for the node with this directory. */
    String settings(Path node) {
        String clients = "quorate.clients.allow.anonymous = [" + right + ", ledger, coordination, subscribe]\n";
        String state = "quorate.state.directory = \"" + database(node) + "\"\n";
        return (isService() ? clients : "") + (isStored() ? state : "");
    }

    static Path database(Path node) {
        return node.resolve("state");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
