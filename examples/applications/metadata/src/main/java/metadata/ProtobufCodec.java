package metadata;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.quorate.api.Codec;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Encodes one type of protobuf message. */
record ProtobufCodec<M extends Message>(Parser<M> parser) implements Codec<M> {
    @Override
    public byte[] encode(M message) {
        try {
            byte[] bytes = new byte[message.getSerializedSize()];
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            out.useDeterministicSerialization(); // Sorts the entries of maps.
            message.writeTo(out);
            // Protobuf keeps the fields of a newer caller, which only some replicas would understand.
            if (!DiscardUnknownFieldsParser.wrap(parser).parseFrom(bytes).equals(message)) {
                throw new IllegalArgumentException("the message has unknown fields: upgrade this process");
            }
            return bytes;
        } catch (IOException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public M decode(ByteBuffer bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
