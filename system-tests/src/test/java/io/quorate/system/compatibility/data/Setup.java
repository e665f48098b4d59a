package io.quorate.system.compatibility.data;

import io.quorate.spi.tls.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Determines where a {@link HostProcess} gets its credentials. */
enum Setup {
    /** Nodes, commands and clients use the secret that all tests inherit. */
    INHERITED,

    /** The build is a release up to 0.9.0, which knows no secret. */
    PLAINTEXT,

    /** Nodes are in the first step of the documented switch to TLS. Commands and clients still use plaintext. */
    BESIDE_PLAINTEXT,

    /** There is no variable, so only the test's own settings and the secret in the temporary home count. */
    HOME;

    private static final String VARIABLE = "QUORATE_SECRET";

    void prepare(Map<String, String> environment, Path home) throws IOException {
        if (this == HOME) {
            environment.remove(VARIABLE);
        } else if (this == BESIDE_PLAINTEXT) {
            environment.put(VARIABLE, "none");
            Secret.create(secret(home));
        }
    }

    /** Returns the lines that an operator adds to a node's file when installing this build. */
    String nodeSettings(boolean usesGrpc, Path home) {
        if (this != BESIDE_PLAINTEXT) {
            return "";
        }
        return usesGrpc
                ? "quorate.transport-grpc.tls.plain = accepted\n"
                : "quorate.transport-tcp.tls { plain = accepted, directory = \"" + secret(home) + "\" }\n";
    }

    private static Path secret(Path home) {
        return home.resolve("tls");
    }
}
