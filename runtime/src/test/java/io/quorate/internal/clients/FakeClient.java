package io.quorate.internal.clients;

import io.quorate.internal.messages.AnswerJoiner;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.spi.Reception;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A remote client that sends whatever a test wants, and keeps no rule. */
final class FakeClient implements Reception.Visitor {
    final CompletableFuture<String> dismissal = new CompletableFuture<>();
    /** False while the transport has no room for this client. */
    volatile boolean reads = true;

    private final Reception node;
    private final Optional<String> name;
    private final boolean isLocal;
    private final AnswerJoiner reader = new AnswerJoiner();
    private final Map<Long, CompletableFuture<RemoteAnswer>> answers = new ConcurrentHashMap<>();

    FakeClient(Reception node, Optional<String> name, boolean isLocal) {
        this.node = node;
        this.name = name;
        this.isLocal = isLocal;
    }

    static byte[] frame(List<? extends RemoteRequest> requests) {
        WireOutput out = new WireOutput(RemoteLimits.FRAME_BYTES).number(RemoteCodec.MESSAGES);
        requests.forEach(request -> RemoteCodec.REQUESTS.write(request, out));
        return out.toBytes();
    }

    void send(List<? extends RemoteRequest> requests) {
        node.asked(this, ByteBuffer.wrap(frame(requests)));
    }

    RemoteAnswer ask(RemoteRequest request) {
        answers.remove(request.id());
        send(List.of(request));
        return answerTo(request.id()).join();
    }

    CompletableFuture<RemoteAnswer> answerTo(long id) {
        return answers.computeIfAbsent(id, first -> new CompletableFuture<>());
    }

    @Override
    public boolean isClient() {
        return true;
    }

    @Override
    public Optional<String> client() {
        return name;
    }

    @Override
    public boolean isLocal() {
        return isLocal;
    }

    @Override
    public String place() {
        return "a test";
    }

    @Override
    public boolean answer(ByteBuffer frame) {
        ByteBuffer rest = frame.duplicate();
        if (rest.get() == RemoteCodec.DISMISSAL) {
            return dismissal.complete(RemoteCodec.reason(rest));
        }
        boolean takes = reads;
        if (takes) {
            reader.read(rest).forEach(answer -> answerTo(answer.id()).complete(answer));
        }
        return takes;
    }
}
