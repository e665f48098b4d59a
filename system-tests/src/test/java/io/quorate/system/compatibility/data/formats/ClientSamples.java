package io.quorate.system.compatibility.data.formats;

import io.quorate.api.Codec;
import io.quorate.internal.messages.Era;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.spi.wire.WireInput;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests of remote clients and their answers. They have no version, so a new layout needs a new kind. */
final class ClientSamples {
    private static final ByteBuffer BYTES = ByteBuffer.wrap(new byte[] {1, 2});

    private ClientSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(
                        samples("client/request-", RemoteCodec.REQUESTS, requests()),
                        samples("client/answer-", RemoteCodec.ANSWERS, answers()),
                        Stream.of(RemoteAnswer.Cause.values())
                                .map(cause -> constant(cause, new RemoteAnswer.Failure(1, cause, ""))),
                        Stream.of(RemoteAnswer.Service.values())
                                .map(service ->
                                        constant(service, new RemoteAnswer.NodeStatus(1, 2, service, "", List.of()))))
                .flatMap(samples -> samples);
    }

    private static <T> Stream<Sample<?>> samples(String prefix, Codec<T> codec, List<T> values) {
        MessageSamples.assertEachKindHasASample(codec, values);
        return values.stream().map(value -> sample(prefix + new WireInput(codec.encode(value)).number(), codec, value));
    }

    private static Sample<?> constant(Enum<?> constant, RemoteAnswer answer) {
        return sample(
                "client/" + constant.name().toLowerCase(Locale.ROOT).replace('_', '-'), RemoteCodec.ANSWERS, answer);
    }

    private static <T> Sample<?> sample(String name, Codec<T> codec, T value) {
        return Sample.of(name, value, codec::encode, bytes -> codec.decode(ByteBuffer.wrap(bytes)));
    }

    private static List<RemoteRequest> requests() {
        return List.of(
                new RemoteRequest.Greet(300, -5),
                new RemoteRequest.Ping(300),
                new RemoteRequest.Propose(300, 4, 6, 5, BYTES),
                new RemoteRequest.Ask(300, 4, true, BYTES),
                new RemoteRequest.Watch(300, 4, BYTES),
                new RemoteRequest.Pull(300, 4, true),
                new RemoteRequest.Cancel(300),
                new RemoteRequest.Resume(300, 5, new Era(4, -6, 7)),
                new RemoteRequest.Borrow(300, true),
                new RemoteRequest.GiveBack(300, 4, 5),
                new RemoteRequest.Settle(300, 4, 5),
                new RemoteRequest.Widen(300),
                new RemoteRequest.Piece(300, 70_000, 5, BYTES));
    }

    private static List<RemoteAnswer> answers() {
        return List.of(
                new RemoteAnswer.Welcome(300, "orders", true, "types"),
                new RemoteAnswer.NodeStatus(300, -5, RemoteAnswer.Service.NONE, "why", List.of("h:1", "h:2")),
                new RemoteAnswer.Value(300, 4, Optional.of(BYTES)),
                new RemoteAnswer.Commands(300, 5, List.of(new RemoteAnswer.Applied(4, BYTES))),
                new RemoteAnswer.Behind(300, 4),
                new RemoteAnswer.Overloaded(300, 5, 4),
                new RemoteAnswer.Failure(300, RemoteAnswer.Cause.DROPPED, "why"),
                new RemoteAnswer.Ancestry(300, "orders"),
                new RemoteAnswer.InEra(300, new Era(4, -6, 7)),
                new RemoteAnswer.Lent(300, 6, 4, 5),
                new RemoteAnswer.Room(300, 70_000),
                new RemoteAnswer.Descent(300, "orders", 4, List.of(-5L, 6L)),
                new RemoteAnswer.Load(300, 2_500, true),
                new RemoteAnswer.Largest(300, 70_000),
                new RemoteAnswer.Receipt(300));
    }
}
