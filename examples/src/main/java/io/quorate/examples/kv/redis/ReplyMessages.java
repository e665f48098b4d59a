package io.quorate.examples.kv.redis;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.redis.ArrayHeaderRedisMessage;
import io.netty.handler.codec.redis.ErrorRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.IntegerRedisMessage;
import io.netty.handler.codec.redis.SimpleStringRedisMessage;
import io.quorate.examples.kv.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Translates replies into messages for Netty's encoder. It knows only RESP2, so the two forms that differ in RESP3, null
 * and the header of a map, pass it as bytes.
 */
final class ReplyMessages {
    private ReplyMessages() {}

    /** Returns the messages for names and values, alternating. */
    static Stream<Object> ofPairs(List<Reply> items, boolean resp3) {
        Object header = resp3 ? line("%" + items.size() / 2) : new ArrayHeaderRedisMessage(items.size());
        return group(header, items, resp3);
    }

    /** Returns one message for each part of a list. They share the values in the store and do not copy them. */
    static Stream<Object> of(Reply reply, boolean resp3) {
        if (reply instanceof Reply.Many many) {
            return group(new ArrayHeaderRedisMessage(many.items().size()), many.items(), resp3);
        } else if (reply instanceof Reply.Bulk bulk) {
            return Stream.of(new FullBulkStringRedisMessage(Unpooled.wrappedBuffer(bulk.value())));
        } else if (reply instanceof Reply.Int number) {
            return Stream.of(new IntegerRedisMessage(number.value()));
        } else if (reply instanceof Reply.Text text) {
            return Stream.of(new SimpleStringRedisMessage(text.text()));
        } else if (reply instanceof Reply.Failure failure) {
            return Stream.of(new ErrorRedisMessage(failure.text().replaceAll("[\r\n]", " ")));
        }
        return Stream.of(resp3 ? line("_") : FullBulkStringRedisMessage.NULL_INSTANCE);
    }

    private static Stream<Object> group(Object header, List<Reply> items, boolean resp3) {
        return Stream.concat(Stream.of(header), items.stream().flatMap(item -> of(item, resp3)));
    }

    private static Object line(String text) {
        return Unpooled.wrappedBuffer((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }
}
