package io.quorate.examples.kv.redis;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.examples.kv.KvStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes requests. Unlike Netty's decoder and aggregators, it checks the limits before the bytes arrive, and it uses
 * the error texts of Redis.
 */
final class RequestDecoder extends ByteToMessageDecoder {
    /** The largest request: all words and their lengths. A command of this size still fits into a log entry. */
    static final int MAX_REQUEST = (1 << 20) - 64;
    /** The weight of a word in addition to its bytes. */
    static final int WORD_OVERHEAD = 4;

    private static final int MAX_WORDS = MAX_REQUEST / (2 * WORD_OVERHEAD);
    private static final int MAX_LINE = 64 << 10;
    private static final int MAX_DIGITS = 9;
    private static final int LINE_BREAK = 2;
    /** The memory for answering a line, which counts before authentication. Tiny requests would otherwise be free. */
    private static final int LINE_OVERHEAD = 64;

    private final RequestMemory memory;
    private final RequestMemory.Share share;
    private final Login login;
    /** The number of missing words; 0 between requests. */
    private int missing;
    /** The length of the current word; -1 before it is known. */
    private int wordLength = -1;

    private List<byte[]> words = new ArrayList<>();
    /** The weight of the complete words in the current request. */
    private int weight;
    /** True after a protocol error. The connection then discards its input until it is closed. */
    private boolean failed;

    RequestDecoder(RequestMemory memory, Login login) {
        this.login = login;
        this.memory = memory;
        this.share = memory.new Share();
    }

    /** Returns the size of the buffer for received bytes. */
    int heldBytes() {
        return internalBuffer().capacity();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        share.close();
        super.channelInactive(ctx);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        try {
            if (!failed) {
                decodeNext(in, out);
            }
        } catch (ProtocolException e) {
            failed = true;
            words = List.of();
            share.close();
            throw e;
        } finally {
            if (failed) {
                in.skipBytes(in.readableBytes());
            }
        }
    }

    /** Decodes the next line or word, if all of it has arrived. */
    private void decodeNext(ByteBuf in, List<Object> out) {
        int line = wordLength < 0 ? in.bytesBefore((byte) '\n') : -1;
        if (line >= 0) {
            login.spend(line + LINE_OVERHEAD);
            take(
                    in.readCharSequence(line + 1, StandardCharsets.ISO_8859_1)
                            .toString()
                            .strip(),
                    out);
        } else if (wordLength < 0) {
            login.permit(in.readableBytes());
            if (in.readableBytes() > MAX_LINE) {
                throw new ProtocolException("too big inline request");
            }
        } else if (in.readableBytes() >= wordLength + LINE_BREAK) {
            byte[] word = new byte[wordLength];
            in.readBytes(word).skipBytes(LINE_BREAK);
            words.add(word);
            weight += wordLength + WORD_OVERHEAD;
            wordLength = -1;
            if (--missing == 0) {
                out.add(new Request(words));
                weight = 0;
            }
        }
        share.set(weight + in.readableBytes());
        if (memory.isExhausted()) {
            throw new ProtocolException("too many requests are open on this server, try again later");
        }
    }

    private void take(String line, List<Object> out) {
        if (missing > 0) {
            if (!line.startsWith("$")) {
                throw new ProtocolException(
                        "expected '$', got '" + line.substring(0, Math.min(1, line.length())) + "'");
            }
            wordLength = number(line, 0, KvStore.MAX_VALUE, "invalid bulk length");
            login.spend(wordLength);
            if (weight + wordLength + WORD_OVERHEAD > MAX_REQUEST) {
                throw new ProtocolException("too big request, at most " + MAX_REQUEST + " bytes are taken");
            }
        } else if (line.startsWith("*")) {
            // An empty request gets no answer.
            missing = Math.max(0, number(line, -1, MAX_WORDS, "invalid multibulk length"));
            words = new ArrayList<>();
        } else if (line.startsWith("$")) {
            throw new ProtocolException("expected '*' or an inline command");
        } else {
            List<byte[]> inline = InlineWords.split(line);
            if (!inline.isEmpty()) {
                out.add(new Request(inline));
            }
        }
    }

    private static int number(String line, int min, int max, String error) {
        int number = hasNumber(line) ? Integer.parseInt(line, 1, line.length(), 10) : Integer.MIN_VALUE;
        if (number < min || number > max) {
            throw new ProtocolException(error);
        }
        return number;
    }

    /** True if only a number follows the first character. A regular expression would allocate memory for every word. */
    private static boolean hasNumber(String line) {
        int start = line.startsWith("-", 1) ? 2 : 1;
        int end = start;
        while (end < line.length() && line.charAt(end) >= '0' && line.charAt(end) <= '9') {
            end++;
        }
        return end == line.length() && end > start && end - start <= MAX_DIGITS;
    }
}
