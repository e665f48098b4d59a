package io.quorate.examples.kv.redis;

import static io.quorate.examples.kv.redis.CommandTable.InMulti.IMMEDIATE;
import static io.quorate.examples.kv.redis.CommandTable.InMulti.QUEUED;
import static io.quorate.examples.kv.redis.CommandTable.InMulti.REFUSED;

import io.quorate.api.ReplicaStatus;
import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvCommand.Op;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Translates the commands of clients into calls. Immutable and shared by all connections. */
final class CommandTable {
    static final Reply SYNTAX_ERROR = Reply.error("syntax error");

    private static final Map<String, Op> SET_OPTIONS = Map.of("NX", Op.SET_NX, "XX", Op.SET_XX);
    /** A web page can make a browser send an HTTP request to this port. Its body must not run as commands. */
    private static final Set<String> HTTP = Set.of("post", "host:");

    private static final Set<String> BEFORE_LOGIN = Set.of("auth", "hello", "quit");

    /** The treatment of a command between MULTI and EXEC. */
    enum InMulti {
        QUEUED,
        /** For searches, which every replica would have to repeat, and for commands about the connection. */
        REFUSED,
        IMMEDIATE
    }

    /** A command. As in Redis, the arity includes the name, and a negative arity is a minimum. */
    private record Entry(int arity, InMulti inMulti, BiFunction<Request, ClientInfo, Call> parser) {
        boolean takes(int words) {
            return arity < 0 ? words >= -arity : words == arity;
        }
    }

    private final Map<String, Entry> entries = new TreeMap<>();

    CommandTable(Supplier<ReplicaStatus> status) {
        add("get", 2, QUEUED, store(Op.GET));
        add("mget", -2, QUEUED, store(Op.MGET));
        add("exists", -2, QUEUED, store(Op.EXISTS));
        add("dbsize", 1, QUEUED, store(Op.DBSIZE));
        add("keys", 2, REFUSED, (request, client) -> KeySearch.keys(request));
        add("scan", -2, REFUSED, (request, client) -> KeySearch.scan(request));
        add("set", -3, QUEUED, (request, client) -> set(request));
        add("getset", 3, QUEUED, store(Op.GETSET));
        add("del", -2, QUEUED, store(Op.DEL));
        add("incr", 2, QUEUED, (request, client) -> increment(request, 1L));
        add("incrby", 3, QUEUED, (request, client) -> increment(request, KvStore.integer(request.bytes(2))));
        add("decr", 2, QUEUED, (request, client) -> increment(request, -1L));
        add("decrby", 3, QUEUED, (request, client) -> decrement(request, KvStore.integer(request.bytes(2))));
        add("append", 3, QUEUED, store(Op.APPEND));
        add("mset", -3, QUEUED, (request, client) -> setAll(request));
        local("multi", 1, IMMEDIATE, (request, client) -> client.transaction().begin());
        add("exec", 1, IMMEDIATE, (request, client) -> client.transaction().exec());
        local("discard", 1, IMMEDIATE, (request, client) -> client.transaction().discard());
        local("watch", -2, REFUSED, (request, client) -> client.transaction().watch());
        local("unwatch", 1, QUEUED, (request, client) -> client.transaction().unwatch());
        local("ping", -1, QUEUED, (request, client) -> ping(request));
        local("echo", 2, QUEUED, (request, client) -> Reply.of(request.bytes(1)));
        local("select", 2, QUEUED, (request, client) -> select(KvStore.integer(request.bytes(1))));
        local("info", -1, QUEUED, (request, client) -> Reply.of(Info.text(status.get(), request)));
        local("command", -1, QUEUED, (request, client) -> command(request));
        add("config", -2, REFUSED, (request, client) -> ServerConfig.answer(request));
        local("client", -2, REFUSED, (request, client) -> client.client(request));
        local("auth", -2, REFUSED, (request, client) -> client.login().auth(request));
        add("hello", -1, REFUSED, (request, client) -> client.hello(request));
        add("quit", -1, IMMEDIATE, (request, client) -> new Call.Local(Reply.OK, true));
    }

    private void local(String name, int arity, InMulti inMulti, BiFunction<Request, ClientInfo, Reply> answer) {
        add(name, arity, inMulti, (request, client) -> new Call.Local(answer.apply(request, client)));
    }

    private void add(String name, int arity, InMulti inMulti, BiFunction<Request, ClientInfo, Call> parser) {
        entries.put(name, new Entry(arity, inMulti, parser));
    }

    /** Returns all commands by their names. */
    Map<String, InMulti> commands() {
        Map<String, InMulti> commands = new TreeMap<>();
        entries.forEach((name, entry) -> commands.put(name, entry.inMulti()));
        return commands;
    }

    Call call(Request request, ClientInfo client) {
        String name = request.name().toLowerCase(Locale.ROOT);
        Entry entry = entries.get(name);
        Transaction transaction = client.transaction();
        if (entry == null && HTTP.contains(name)) {
            return new Call.Close();
        } else if (!client.login().isDone() && !BEFORE_LOGIN.contains(name)) {
            return new Call.Local(Login.REQUIRED);
        } else if (entry == null) {
            return new Call.Local(transaction.refuse(unknown(request)));
        } else if (!entry.takes(request.size())) {
            return new Call.Local(transaction.refuse(wrongArity(name)));
        }
        return call(entry, request, client);
    }

    private static Call call(Entry entry, Request request, ClientInfo client) {
        Transaction transaction = client.transaction();
        if (!transaction.isOpen() || entry.inMulti() == IMMEDIATE) {
            return entry.parser().apply(request, client);
        } else if (entry.inMulti() == REFUSED) {
            return new Call.Local(transaction.refuse(Reply.error(request.upper(0) + " inside MULTI is not allowed")));
        } else if (hasUnsupportedOption(request)) {
            return new Call.Local(transaction.refuse(SYNTAX_ERROR));
        }
        return new Call.Local(transaction.queue(request, entry.parser().apply(request, client)));
    }

    /** True for a SET that Redis would apply. A transaction must not be applied without it. */
    private static boolean hasUnsupportedOption(Request request) {
        return request.upper(0).equals("SET")
                && IntStream.range(3, request.size())
                        .anyMatch(i -> request.upper(i).matches("[EP]X(AT)?|KEEPTTL|GET"));
    }

    private static Reply unknown(Request request) {
        StringBuilder text = new StringBuilder("unknown command '")
                .append(clipped(request.name()))
                .append("', with args beginning with: ");
        for (int i = 1; i < request.size() && text.length() < 256; i++) {
            text.append('\'').append(clipped(request.text(i))).append("' ");
        }
        return Reply.error(text.toString());
    }

    private static String clipped(String text) {
        return text.length() <= 128 ? text : text.substring(0, 128);
    }

    static Reply wrongArity(String name) {
        return Reply.error("wrong number of arguments for '" + name.toLowerCase(Locale.ROOT) + "' command");
    }

    static Reply unknownSubcommand(Request request) {
        return Reply.error("unknown subcommand '" + clipped(request.text(1)) + "'. Try " + request.upper(0) + " HELP.");
    }

    private static Call replicated(Request request, KvCommand command) {
        return new Call.Replicated(command, request.weight());
    }

    private static BiFunction<Request, ClientInfo, Call> store(Op op) {
        return (request, client) -> replicated(request, new KvCommand(op, request.from(1)));
    }

    private static Call set(Request request) {
        Op op = request.size() == 3 ? Op.SET : SET_OPTIONS.get(request.upper(3));
        return op == null || request.size() > 4
                ? new Call.Local(SYNTAX_ERROR)
                : replicated(request, KvCommand.of(op, request.bytes(1), request.bytes(2)));
    }

    private static Call increment(Request request, Long by) {
        return by == null
                ? new Call.Local(KvStore.NOT_AN_INTEGER)
                : replicated(
                        request,
                        KvCommand.of(
                                Op.INCRBY, request.bytes(1), Long.toString(by).getBytes(StandardCharsets.US_ASCII)));
    }

    private static Call decrement(Request request, Long by) {
        if (by == null) {
            return new Call.Local(KvStore.NOT_AN_INTEGER);
        }
        return by == Long.MIN_VALUE ? new Call.Local(Reply.error("decrement would overflow")) : increment(request, -by);
    }

    private static Reply select(Long database) {
        if (database == null) {
            return KvStore.NOT_AN_INTEGER;
        }
        return database == 0 ? Reply.OK : Reply.error("DB index is out of range");
    }

    private static Call setAll(Request request) {
        return request.size() % 2 == 0
                ? new Call.Local(wrongArity("mset"))
                : replicated(request, new KvCommand(Op.MSET, request.from(1)));
    }

    private static Reply ping(Request request) {
        return switch (request.size()) {
            case 1 -> new Reply.Text("PONG");
            case 2 -> Reply.of(request.bytes(1));
            default -> wrongArity("ping");
        };
    }

    /** Answers COMMAND without details. Clients then do without hints. */
    private Reply command(Request request) {
        return request.size() > 1 && request.upper(1).equals("COUNT")
                ? new Reply.Int(entries.size())
                : new Reply.Many(List.of());
    }
}
