package io.quorate.examples.kv.redis;

import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Answers CONFIG GET with the settings that clients read at the start. Settings cannot be changed. */
final class ServerConfig {
    private static final Map<String, String> VALUES = Map.of(
            "appendonly", "yes",
            "databases", "1",
            "maxmemory", "0",
            "proto-max-bulk-len", Integer.toString(KvStore.MAX_VALUE),
            "save", "");

    private ServerConfig() {}

    static Call answer(Request request) {
        if (!request.upper(1).equals("GET")) {
            return new Call.Local(CommandTable.unknownSubcommand(request));
        }
        if (request.size() < 3) {
            return new Call.Local(CommandTable.wrongArity("config|get"));
        }
        List<Reply> found = new ArrayList<>();
        for (int i = 2; i < request.size(); i++) {
            String name = request.text(i).toLowerCase(Locale.ROOT);
            if (VALUES.containsKey(name)) {
                found.add(Reply.of(name));
                found.add(Reply.of(VALUES.get(name)));
            }
        }
        return new Call.Pairs(found);
    }
}
