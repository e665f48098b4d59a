package io.quorate.transport.tcp;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Release;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the two messages before the first frame. In them, both ends introduce themselves. Each message
 * begins with the release of the sender, in a format that never changes. A later release may add fields at the end.
 */
final class Handshake {
    /** "QUOR". */
    static final int MAGIC = 0x51554F52;
    /** The size of magic, format, length and checksum of the body. */
    static final int HEAD_BYTES = 16;

    /** The format of this handshake. The format of later frames depends on the releases of both nodes. */
    static final int FORMAT = 1;

    /** "VIS1": the format of a visitor, in place of {@link #FORMAT}. */
    static final int VISIT_FORMAT = 0x56495331;

    /** "CLI1": the format of a client. The body has no meaning yet. The module {@code client} writes these bytes. */
    static final int CLIENT_FORMAT = 0x434C4931;

    static final int MAX_BODY_BYTES = 4096 - HEAD_BYTES;

    private static final int MAX_TEXT = 512;
    private static final int MAX_VERSION = 64;
    private static final int WELCOME = 0;

    private Handshake() {}

    /** The first message of a dialing node: its own identity, and the node that it wants to reach. */
    record Greeting(Hello hello, NodeId expected) {}

    /**
     * The first message of a dialer that is not a member.
     *
     * @param stays true for a visitor that sends requests; false if it only finds out which node listens
     * @param cluster the required cluster; empty for any
     */
    record Knock(boolean stays, String cluster) {
        static final Knock VISIT = new Knock(true, "");
    }

    /** The reply of the accepting node. */
    sealed interface Answer permits Welcome, Refused {}

    /** The connection is accepted. Frames may follow. */
    record Welcome(Hello hello) implements Answer {}

    /** The connection is refused and will be closed. The sentence is for the log of the dialer. */
    record Refused(int code, String sentence) implements Answer {
        Refused(RefusalReason reason, String sentence) {
            this(reason.code(), sentence);
        }
    }

    static ByteBuffer bytes(Greeting greeting) {
        return bytes(greeting, Release.PRESENT);
    }

    static ByteBuffer bytes(Greeting greeting, Release release) {
        return framed(FORMAT, body(greeting, release));
    }

    private static byte[] body(Greeting greeting, Release release) {
        WireOutput output = new WireOutput(MAX_BODY_BYTES);
        write(output, release);
        return output.hello(greeting.hello()).node(greeting.expected()).toBytes();
    }

    static ByteBuffer bytes(Knock knock) {
        WireOutput output = new WireOutput(MAX_BODY_BYTES);
        return framed(
                VISIT_FORMAT, output.flag(knock.stays()).text(knock.cluster()).toBytes());
    }

    static Knock knock(byte[] body) {
        return new WireInput(body).whole(input -> new Knock(input.flag(), input.text(MAX_TEXT)));
    }

    static ByteBuffer bytes(Answer answer) {
        return bytes(answer, Release.PRESENT);
    }

    static ByteBuffer bytes(Answer answer, Release release) {
        WireOutput output = new WireOutput(MAX_BODY_BYTES);
        if (answer instanceof Welcome welcome) {
            write(output.number(WELCOME), release);
            output.hello(welcome.hello());
        } else if (answer instanceof Refused refused) {
            output.number(refused.code()).text(refused.sentence());
        }
        return framed(FORMAT, output.toBytes());
    }

    /** Returns the release of a dialer. Ignores all other fields. */
    static Release release(byte[] greeting) {
        return release(new WireInput(greeting));
    }

    static Greeting greeting(byte[] body) {
        WireInput input = new WireInput(body);
        release(input);
        return new Greeting(input.hello(), input.node());
    }

    static Answer answer(byte[] body) {
        WireInput input = new WireInput(body);
        int code = input.number(Integer.MAX_VALUE);
        if (code != WELCOME) {
            return new Refused(code, input.text(MAX_BODY_BYTES));
        }
        release(input);
        return new Welcome(input.hello());
    }

    private static void write(WireOutput output, Release release) {
        output.text(release.version()).number(release.oldest()).number(release.newest());
    }

    private static Release release(WireInput input) {
        return new Release(
                ForeignText.line(input.text(MAX_VERSION)),
                input.number(Integer.MAX_VALUE),
                input.number(Integer.MAX_VALUE));
    }

    static int crc(byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(body);
        return (int) crc.getValue();
    }

    private static ByteBuffer framed(int format, byte[] body) {
        return ByteBuffer.allocate(HEAD_BYTES + body.length)
                .putInt(MAGIC)
                .putInt(format)
                .putInt(body.length)
                .putInt(crc(body))
                .put(body)
                .flip();
    }

    /**
     * Checks that other nodes can read this introduction.
     *
     * @throws IllegalArgumentException if a field is too long
     */
    static void check(Hello hello) {
        try {
            greeting(body(new Greeting(hello, hello.node()), Release.PRESENT));
        } catch (MalformedException | KryoException e) {
            throw new IllegalArgumentException("the names and addresses of " + hello.node()
                    + " are too long for a handshake of 4 KiB: " + e.getMessage());
        }
    }
}
