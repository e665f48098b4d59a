package io.quorate.system.process;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.Reply;
import io.quorate.spi.support.Randomness;
import io.quorate.system.history.Specification;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;

/**
 * A command of a client for one key.
 *
 * @param op the command
 * @param key the key
 * @param value the argument; not used by all commands
 */
record KvCall(Op op, String key, String value) {
    private static final List<String> KEYS = List.of("text1", "text2", "number1", "number2");

    enum Op {
        GET,
        SET,
        GETSET,
        APPEND,
        DEL,
        INCR
    }

    /** Reads a key for a remote client. */
    record Get(String key) implements Query<KvStore, Reply> {
        @Override
        public Reply ask(KvStore store) {
            return command(KvCommand.Op.GET, key).apply(store);
        }
    }

    /** Returns a write and a read of each key. */
    static Stream<KvCall> ofAllKeys() {
        return KEYS.stream()
                .flatMap(key -> Stream.of(
                        new KvCall(key.startsWith("number") ? Op.INCR : Op.APPEND, key, "v "),
                        new KvCall(Op.GET, key, "")));
    }

    static KvCall random(Randomness random, String newValue) {
        String key = KEYS.get((int) random.below(KEYS.size()));
        Op write = key.startsWith("number") ? Op.INCR : Op.values()[(int) random.between(1, 4)];
        return new KvCall(random.chance(0.6) ? write : Op.GET, key, newValue);
    }

    /** Sends the command and returns the answer. */
    String send(Jedis client) {
        return switch (op) {
            case GET -> Objects.toString(client.get(key), "");
            case SET -> client.set(key, value);
            case GETSET -> {
                byte[] before = (byte[]) client.sendCommand(Command.GETSET, key, value);
                yield before == null ? "" : new String(before, StandardCharsets.UTF_8);
            }
            case APPEND -> Long.toString(client.append(key, value));
            case DEL -> Long.toString(client.del(key));
            case INCR -> Long.toString(client.incr(key));
        };
    }

    /** Sends the command through a remote client. */
    CompletableFuture<Outcome<Reply>> send(Client<KvStore> client) {
        return switch (op) {
            case GET -> client.query(new Get(key));
            case SET -> client.propose(command(KvCommand.Op.SET, key, value));
            case GETSET -> client.propose(command(KvCommand.Op.GETSET, key, value));
            case APPEND -> client.propose(command(KvCommand.Op.APPEND, key, value));
            case DEL -> client.propose(command(KvCommand.Op.DEL, key));
            case INCR -> client.propose(command(KvCommand.Op.INCRBY, key, "1"));
        };
    }

    private static KvCommand command(KvCommand.Op op, String... args) {
        return new KvCommand(
                op,
                Stream.of(args).map(arg -> arg.getBytes(StandardCharsets.UTF_8)).toList());
    }

    /** Returns the answer as a Redis client shows it. */
    static String text(Reply reply) {
        if (reply instanceof Reply.Bulk bulk) {
            return StandardCharsets.UTF_8.decode(bulk.value().duplicate()).toString();
        } else if (reply instanceof Reply.Int number) {
            return Long.toString(number.value());
        } else if (reply instanceof Reply.Text text) {
            return text.text();
        }
        return reply instanceof Reply.Null ? "" : reply.toString();
    }

    /** The right answers. The state of a key is its value, which is empty if there is none. */
    static final class Rules implements Specification<String, KvCall, String> {
        @Override
        public String initial() {
            return "";
        }

        @Override
        public Step<String, String> apply(String state, KvCall call) {
            String value = call.value;
            return switch (call.op) {
                case GET -> new Step<>(state, state);
                case SET -> new Step<>(value, "OK");
                case GETSET -> new Step<>(value, state);
                case APPEND -> new Step<>(state + value, Integer.toString(state.length() + value.length()));
                case DEL -> new Step<>("", state.isEmpty() ? "0" : "1");
                case INCR -> {
                    String sum = state.isEmpty() ? "1" : Long.toString(Long.parseLong(state) + 1);
                    yield new Step<>(sum, sum);
                }
            };
        }

        @Override
        public boolean isRead(KvCall call) {
            return call.op == Op.GET;
        }

        @Override
        public Object part(KvCall call) {
            return call.key;
        }
    }

    @Override
    public String toString() {
        return op + " " + key + (op == Op.SET || op == Op.GETSET || op == Op.APPEND ? " " + value : "");
    }
}
