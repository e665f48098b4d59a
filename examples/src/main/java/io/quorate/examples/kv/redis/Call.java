package io.quorate.examples.kv.redis;

import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.examples.kv.Reply;
import java.util.List;
import java.util.function.UnaryOperator;

/** The way to answer a request. */
sealed interface Call {
    /**
     * Answers a request without the store.
     *
     * @param reply the answer
     * @param last true if the connection is closed after the reply
     */
    record Local(Reply reply, boolean last) implements Call {
        Local(Reply reply) {
            this(reply, false);
        }
    }

    /**
     * Answers a request without the store, with a map. RESP2 has no maps, and uses a list instead.
     *
     * @param items names and values, alternating
     */
    record Pairs(List<Reply> items) implements Call {}

    /** Closes the connection without a reply to this request. */
    record Close() implements Call {}

    /**
     * Passes a request to the store.
     *
     * @param command the command for the store
     * @param weight the bytes that count towards the limits
     * @param finish turns the result of the store into the reply
     */
    record Replicated(KvCommand command, long weight, UnaryOperator<Reply> finish) implements Call {
        Replicated(KvCommand command, long weight) {
            this(command, weight, UnaryOperator.identity());
        }
    }

    /**
     * Passes a transaction to the store.
     *
     * @param transaction the commands for the store
     * @param weight the bytes that count towards the limits
     * @param finish turns the result of the store into the reply
     */
    record Exec(KvTransaction transaction, long weight, UnaryOperator<Reply> finish) implements Call {}
}
