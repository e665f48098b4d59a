package io.quorate.system.compatibility.data.formats;

import static io.quorate.system.compatibility.data.formats.Values.HELLO;
import static io.quorate.system.compatibility.data.formats.Values.N2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Channel;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Message;
import io.quorate.spi.Release;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What surrounds the messages: frames, and the handshakes and envelopes of both kinds of transport. */
final class ConnectionSamples {
    private static final String HANDSHAKE = "io.quorate.transport.tcp.Handshake";
    private static final String GREETING = "io.quorate.spi.stream.Greeting";
    private static final String STREAM = "io.quorate.spi.stream.FrameChannel";
    private static final int HANDSHAKE_HEAD = 16;

    /** A handshake contains the name of the release, which changes without a new format. */
    private static final Release RELEASE = new Release("0.1", 1, 300);

    /** The content of a frame. */
    private record Content(
            Frame.Address address, Channel channel, long writes, boolean clientsWait, List<Message> messages) {}

    private ConnectionSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(frames(), tcp(), streams()).flatMap(List::stream);
    }

    private static List<Sample<?>> frames() {
        List<Message> messages = List.of(
                new RuntimeMessage.Forward(7, EntryRange.of(8, Values.entries())), new RuntimeMessage.Entering());
        List<Sample<?>> samples = new ArrayList<>();
        for (Channel channel : Channel.values()) {
            Content content =
                    new Content(new Frame.Address(-5, 6, 7), channel, 300, channel == Channel.RUNTIME, messages);
            samples.add(Sample.of(
                    "frame/" + channel.name().toLowerCase(Locale.ROOT),
                    content,
                    ConnectionSamples::writeFrame,
                    ConnectionSamples::readFrame,
                    Format.FRAME,
                    Format.OLDEST_FRAME));
        }
        return samples;
    }

    private static byte[] writeFrame(Content content) {
        Frame.Writer writer =
                new Frame.Writer(content.address(), content.channel(), RuntimeCodec.CODEC, new WireOutput(1024));
        content.messages().forEach(writer::add);
        return Values.joined(writer.take(content.writes(), content.clientsWait()));
    }

    private static Content readFrame(byte[] bytes) {
        Frame.Reader reader = new Frame.Reader(ByteBuffer.wrap(bytes));
        return new Content(
                reader.address(),
                reader.channel(),
                reader.writes(),
                reader.clientsWait(),
                reader.messages(RuntimeCodec.CODEC));
    }

    private static List<Sample<?>> tcp() {
        Class<?> envelope = Internals.type("io.quorate.transport.tcp.OutgoingFrame");
        List<Sample<?>> samples = new ArrayList<>(List.of(
                handshake("tcp/greeting", Internals.create(HANDSHAKE + "$Greeting", HELLO, N2), "greeting"),
                handshake("tcp/welcome", Internals.create(HANDSHAKE + "$Welcome", HELLO), "answer"),
                Sample.of(
                        "tcp/knock",
                        Internals.create(HANDSHAKE + "$Knock", true, "orders"),
                        knock -> writeHandshake(knock),
                        bytes -> readHandshake("knock", bytes)),
                Sample.opaque("tcp/group-prefix", (byte[])
                        Internals.call(Internals.type("io.quorate.transport.tcp.GroupPrefix"), "bytes", 300)),
                envelope("tcp/data", Internals.call(envelope, "data", List.of(ByteBuffer.wrap(new byte[] {1, 2})), 2)),
                envelope("tcp/keep-alive", Internals.call(envelope, "keepAlive"))));
        for (Object reason :
                Internals.type("io.quorate.transport.tcp.RefusalReason").getEnumConstants()) {
            Object refusal = Internals.create(HANDSHAKE + "$Refused", reason, "no");
            samples.add(handshake("tcp/refusal-" + reason.toString().toLowerCase(Locale.ROOT), refusal, "answer"));
        }
        return samples;
    }

    private static Sample<Object> handshake(String name, Object value, String reader) {
        return Sample.of(
                name,
                value,
                one -> writeHandshake(one, RELEASE),
                bytes -> readHandshake(reader, bytes),
                Format.HANDSHAKE);
    }

    private static byte[] writeHandshake(Object... args) {
        return Values.bytes((ByteBuffer) Internals.call(Internals.type(HANDSHAKE), "bytes", args));
    }

    private static Object readHandshake(String reader, byte[] bytes) {
        return Internals.call(
                Internals.type(HANDSHAKE), reader, Arrays.copyOfRange(bytes, HANDSHAKE_HEAD, bytes.length));
    }

    private static Sample<byte[]> envelope(String name, Object frame) {
        ByteBuf bytes = Unpooled.buffer(64);
        Internals.call(frame, "copyTo", bytes);
        return Sample.opaque(name, ByteBufUtil.getBytes(bytes));
    }

    private static List<Sample<?>> streams() {
        Class<?> type = Internals.type(GREETING);
        List<Sample<?>> samples = new ArrayList<>(List.of(
                Sample.opaque("stream/welcome", send(Internals.call(type, "welcome", HELLO))),
                Sample.opaque("stream/refusal", send(Internals.call(type, "refused", "no"))),
                Sample.opaque("stream/keep-alive", send(List.of()))));
        String mark = (String) Internals.call(Internals.call(type, "visit", true), "cluster");
        samples.add(Sample.opaque("stream/client-mark", mark.getBytes(StandardCharsets.UTF_8)));
        for (Object purpose : Internals.type(GREETING + "$Purpose").getEnumConstants()) {
            samples.add(Sample.of(
                    "stream/greeting-" + purpose.toString().toLowerCase(Locale.ROOT),
                    Internals.create(GREETING, purpose, RELEASE, "orders", Optional.of(N2), Optional.of(HELLO)),
                    greeting -> send(Internals.call(greeting, "encode")),
                    bytes -> Internals.call(
                            type, "read", Internals.create(STREAM, new BufferChannel(ByteBuffer.wrap(bytes))))));
        }
        return samples;
    }

    private static byte[] send(Object parts) {
        ByteBuffer sent = ByteBuffer.allocate(1024);
        Internals.call(Internals.create(STREAM, new BufferChannel(sent)), "write", parts);
        return Values.bytes(sent.flip());
    }

    /** A connection that either reads from a buffer or writes into it. */
    private record BufferChannel(ByteBuffer buffer) implements ByteChannel {
        @Override
        public int read(ByteBuffer target) {
            int count = buffer.remaining();
            target.put(buffer);
            return count == 0 ? -1 : count;
        }

        @Override
        public int write(ByteBuffer source) {
            int count = source.remaining();
            buffer.put(source);
            return count;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
