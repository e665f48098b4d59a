package io.quorate.system.compatibility.data;

import java.util.Map;

/** Determines where a {@link HostProcess} gets its credentials. */
enum Setup {
    /** Nodes, commands and clients use the secret that all tests inherit. */
    INHERITED,

    /** There is no variable, so only the test's own settings and the secret in the temporary home count. */
    HOME;

    void prepare(Map<String, String> environment) {
        if (this == HOME) {
            environment.remove("QUORATE_SECRET");
        }
    }
}
