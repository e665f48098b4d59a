package io.quorate.examples.kv.redis;

import io.quorate.examples.kv.Glob;
import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvCommand.Op;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.Reply;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Translates KEYS and SCAN. A cursor is a number, which cannot name a position among sorted keys of any length. SCAN
 * therefore returns all keys in its first reply, which the protocol allows: COUNT is only a hint.
 */
final class KeySearch {
    /** A fixed weight, because the reply may be much larger than the request. */
    private static final long WEIGHT = 1 << 20;

    private KeySearch() {}

    static Call keys(Request request) {
        return search(request.bytes(1), UnaryOperator.identity());
    }

    /** Translates {@code SCAN 0 [MATCH pattern] [COUNT count] [TYPE type]}. */
    static Call scan(Request request) {
        if (!request.text(1).equals("0")) {
            return new Call.Local(Reply.error("invalid cursor"));
        }
        byte[] pattern = {'*'};
        boolean strings = true;
        for (int i = 2; i < request.size(); i += 2) {
            String option = i + 1 < request.size() ? request.upper(i) : "";
            if (option.equals("MATCH")) {
                pattern = request.bytes(i + 1);
            } else if (option.equals("TYPE")) {
                strings = request.upper(i + 1).equals("STRING");
            } else if (!option.equals("COUNT") || !isPositive(request.bytes(i + 1))) {
                return new Call.Local(CommandTable.SYNTAX_ERROR);
            }
        }
        return strings ? search(pattern, KeySearch::lastPage) : new Call.Local(lastPage(new Reply.Many(List.of())));
    }

    private static boolean isPositive(byte[] text) {
        Long number = KvStore.integer(text);
        return number != null && number > 0;
    }

    private static Reply lastPage(Reply keys) {
        return keys instanceof Reply.Failure ? keys : new Reply.Many(List.of(Reply.of("0"), keys));
    }

    private static Call search(byte[] pattern, UnaryOperator<Reply> finish) {
        return pattern.length > Glob.MAX_PATTERN
                ? new Call.Local(Reply.error("pattern of more than " + Glob.MAX_PATTERN + " bytes"))
                : new Call.Replicated(KvCommand.of(Op.KEYS, pattern), WEIGHT, finish);
    }
}
