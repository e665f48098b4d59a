package io.quorate.examples.kv;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import io.quorate.api.Problem;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads the password for Redis clients. No problem quotes it. */
final class ServerPassword {
    private static final String KEY = "kv.password";
    /** A client may send only a few kilobytes before it has authenticated. */
    private static final int MAX_BYTES = 1_024;

    private ServerPassword() {}

    /** Returns the password. Only a server on a loopback address may have none. */
    static Optional<String> of(Config config, Optional<InetSocketAddress> address, List<Problem> problems) {
        if (!config.hasPath(KEY)) {
            if (address.isPresent() && !address.get().getAddress().isLoopbackAddress()) {
                problems.add(new Problem(
                        KEY,
                        "is missing, so every program that reaches kv.redis could read and change all data. Write"
                                + " kv.password = ${KV_PASSWORD} and set that variable to a long random text, or let"
                                + " kv.redis listen at 127.0.0.1",
                        Optional.of(config.getValue("kv.redis").origin().description())));
            }
            return Optional.empty();
        }
        ConfigValueType type = config.getValue(KEY).valueType();
        String password = type == ConfigValueType.LIST || type == ConfigValueType.OBJECT ? "" : config.getString(KEY);
        if (password.isEmpty() || password.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            problems.add(new Problem(
                    KEY,
                    "must be a text of 1 to " + MAX_BYTES + " bytes; if it comes from a variable, check its value",
                    Optional.of(config.getValue(KEY).origin().description())));
        }
        return Optional.of(password);
    }
}
