package io.quorate.examples.kv;

import io.quorate.api.StateMachine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The replicated store. It keeps keys and values as sorted bytes in memory. It behaves like the strings of Redis and
 * uses the same error texts. Values are never changed in place, so replies may share their bytes.
 */
public final class KvStore {
    /**
     * The largest value in bytes. The result of APPEND depends on it, so it must be the same on every replica. It is
     * therefore not configurable.
     */
    public static final int MAX_VALUE = 512 * 1024;

    /** The reply to an argument or value that is not a number. */
    public static final Reply NOT_AN_INTEGER = Reply.error("value is not an integer or out of range");

    /** The store with its commands and replies. {@link KvTransaction#MACHINE} adds transactions. */
    public static final StateMachine<KvStore> MACHINE = StateMachine.of(KvStore::new)
            .command(1, KvCommand.class)
            .value(2, KvCommand.Op.class)
            .value(3, Reply.Text.class)
            .value(4, Reply.Failure.class)
            .value(5, Reply.Int.class)
            .value(6, Reply.Bulk.class)
            .value(7, Reply.Null.class)
            .value(8, Reply.Many.class)
            .replacingValues();

    private final TreeMap<byte[], byte[]> values = new TreeMap<>(Arrays::compareUnsigned);

    Reply write(KvCommand command) {
        byte[] key = command.arg(0);
        return switch (command.op()) {
            case SET -> set(key, command.arg(1));
            case SET_NX -> setIf(false, key, command.arg(1));
            case SET_XX -> setIf(true, key, command.arg(1));
            case GETSET -> Reply.of(values.put(key, command.arg(1)));
            case DEL -> count(command.args(), name -> values.remove(name));
            case INCRBY -> increment(key, integer(command.arg(1)));
            case APPEND -> append(key, command.arg(1));
            case MSET -> setAll(command.args());
            default -> Reply.error("a read must not be written to the log");
        };
    }

    Reply read(KvCommand question) {
        return switch (question.op()) {
            case GET -> Reply.of(values.get(question.arg(0)));
            case MGET ->
                new Reply.Many(question.args().stream()
                        .map(key -> Reply.of(values.get(key)))
                        .toList());
            case EXISTS -> count(question.args(), values::get);
            case DBSIZE -> new Reply.Int(values.size());
            case KEYS -> keys(question.arg(0));
            default -> throw new IllegalArgumentException(question.op() + " is not a read");
        };
    }

    private Reply set(byte[] key, byte[] value) {
        values.put(key, value);
        return Reply.OK;
    }

    private Reply setIf(boolean present, byte[] key, byte[] value) {
        return values.containsKey(key) == present ? set(key, value) : Reply.NULL;
    }

    private Reply setAll(List<byte[]> pairs) {
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            values.put(pairs.get(i), pairs.get(i + 1));
        }
        return Reply.OK;
    }

    private static Reply count(List<byte[]> keys, UnaryOperator<byte[]> lookup) {
        return new Reply.Int(
                keys.stream().filter(key -> lookup.apply(key) != null).count());
    }

    private Reply increment(byte[] key, Long by) {
        byte[] before = values.get(key);
        Long value = before == null ? Long.valueOf(0) : integer(before);
        if (value == null || by == null) {
            return NOT_AN_INTEGER;
        }
        long sum = value + by;
        if (((value ^ sum) & (by ^ sum)) < 0) {
            return Reply.error("increment or decrement would overflow");
        }
        values.put(key, Long.toString(sum).getBytes(StandardCharsets.US_ASCII));
        return new Reply.Int(sum);
    }

    private Reply append(byte[] key, byte[] more) {
        byte[] before = values.getOrDefault(key, new byte[0]);
        if (before.length + (long) more.length > MAX_VALUE) {
            return Reply.error("string exceeds maximum allowed size (proto-max-bulk-len)");
        }
        byte[] after = Arrays.copyOf(before, before.length + more.length);
        System.arraycopy(more, 0, after, before.length, more.length);
        values.put(key, after);
        return new Reply.Int(after.length);
    }

    private Reply keys(byte[] pattern) {
        Glob glob = new Glob(pattern);
        List<Reply> found = new ArrayList<>();
        for (byte[] key : values.keySet()) {
            if (glob.matches(key)) {
                found.add(Reply.of(key));
            }
        }
        return glob.isExhausted() ? Reply.error("the pattern takes too long") : new Reply.Many(found);
    }

    /**
     * Parses a decimal number as Redis does, without a plus sign, leading zeros or spaces.
     *
     * @param text the digits
     * @return the number; null if the text is not a number or does not fit into 64 bits
     */
    public static Long integer(byte[] text) {
        try {
            String digits = new String(text, StandardCharsets.ISO_8859_1);
            long value = Long.parseLong(digits);
            return Long.toString(value).equals(digits) ? Long.valueOf(value) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
