package io.quorate.examples.kv.redis;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import java.util.Locale;

/** Formats the reply to INFO. */
final class Info {
    /** The Redis version that the replies imitate. */
    static final String REDIS_VERSION = "7.0.0";

    private Info() {}

    static String text(ReplicaStatus status, Request request) {
        String server = String.format(Locale.ROOT, """
                # Server
                redis_version:%s
                redis_mode:standalone
                """, REDIS_VERSION);
        String quorate = String.format(
                Locale.ROOT,
                """
                # Quorate
                node:%s
                role:%s
                leader:%s
                protocol:%s
                epoch:%s
                decided:%d
                applied:%d
                """,
                status.node(),
                role(status.role()),
                status.leader().map(NodeId::text).orElse(""),
                status.configuration().map(Configuration::protocol).orElse(""),
                status.configuration().map(Configuration::epoch).orElse(0L),
                status.decided(),
                status.applied());
        boolean only = request.size() > 1 && request.text(1).equalsIgnoreCase("quorate");
        return (only ? quorate : server + "\n" + quorate).replace("\n", "\r\n");
    }

    /** Returns the name of a role. A candidate is shown as a follower, which has no leader. */
    private static String role(Role role) {
        return (role == Role.CANDIDATE ? Role.FOLLOWER : role).name().toLowerCase(Locale.ROOT);
    }
}
