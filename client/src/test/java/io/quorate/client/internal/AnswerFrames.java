package io.quorate.client.internal;

import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteCodec;
import java.nio.ByteBuffer;

/** Builds the frames of a scripted node. */
final class AnswerFrames {
    private AnswerFrames() {}

    static ByteBuffer of(RemoteAnswer answer) {
        byte[] bytes = RemoteCodec.ANSWERS.encode(answer);
        ByteBuffer frame = ByteBuffer.allocate(1 + Integer.BYTES + bytes.length);
        return frame.put(RemoteCodec.MESSAGES).putInt(bytes.length).put(bytes).flip();
    }
}
