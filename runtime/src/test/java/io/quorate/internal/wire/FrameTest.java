package io.quorate.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.Blocks;
import io.quorate.spi.Channel;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Message;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameTest {
    private static final Frame.Address ADDRESS = new Frame.Address(7, 0, 3);
    private static final List<Message> MESSAGES = List.of(
            new RuntimeMessage.Blank(new UUID(1, 2), -5),
            new RuntimeMessage.Genesis(Configuration.genesis(
                    "raft", List.of(new Member(NodeId.of("n1"), new UUID(3, 4), "127.0.0.1:7400")))),
            new RuntimeMessage.Forward(0, EntryRange.of(0, Blocks.commands("n1", 1, 1, "a", "b"))),
            new RuntimeMessage.ForwardAck(1, 3, 2),
            new RuntimeMessage.ReadIndexRequest(1, 9),
            new RuntimeMessage.Entering(),
            new RuntimeMessage.Entered(-4, true),
            new RuntimeMessage.Refused(-4, true, "a copy"),
            new RuntimeMessage.ReadAnswer(1, 9, true, 77),
            new RuntimeMessage.Transfer(4, NodeId.of("n2")));

    private static byte[] frame() {
        Frame.Writer writer = new Frame.Writer(ADDRESS, Channel.RUNTIME, RuntimeCodec.CODEC, new WireOutput(1000));
        MESSAGES.forEach(writer::add);
        ByteBuffer whole = ByteBuffer.allocate(writer.size());
        writer.take(12, true).forEach(whole::put);
        assertThat(whole.hasRemaining()).isFalse();
        return whole.array();
    }

    @Test
    void whatIsWrittenIsRead() {
        Frame.Reader reader = new Frame.Reader(ByteBuffer.wrap(frame()));
        assertThat(reader.address()).isEqualTo(ADDRESS);
        assertThat(reader.writes()).isEqualTo(12);
        assertThat(reader.channel()).isEqualTo(Channel.RUNTIME);
        List<Message> read = reader.messages(RuntimeCodec.CODEC);
        assertThat(read).isEqualTo(MESSAGES);
        assertThat(Blocks.payloads(read.get(2).entries().block().orElseThrow())).containsExactly("a", "b");
    }

    /** Release 0.9.0 replies in format 1, and 0.4.0 knows no format after 2. */
    @ParameterizedTest(name = "format {0} from a node that knows format {1}")
    @CsvSource({"1, 3, true", "3, 3, true", "3, 4, true", "1, 2, false", "2, 2, false", "4, 4, false", "0, 3, false"})
    void aFrameIsReadUnlessItIsTooNewOrItsSenderTooOld(byte format, byte newest, boolean isRead) {
        ByteBuffer frame = ByteBuffer.wrap(frame()).put(0, format).put(1, newest);
        if (isRead) {
            assertThat(new Frame.Reader(frame).messages(RuntimeCodec.CODEC)).isEqualTo(MESSAGES);
        } else {
            assertThatThrownBy(() -> new Frame.Reader(frame)).hasMessageContaining("upgrade the node");
        }
    }

    @Test
    void aFrameOfTooManyMessagesIsRefused() {
        Frame.Writer writer = new Frame.Writer(ADDRESS, Channel.RUNTIME, RuntimeCodec.CODEC, new WireOutput(1000));
        while (!writer.isFull(Integer.MAX_VALUE)) {
            writer.add(new RuntimeMessage.ForwardAck(1, 3, 2));
        }
        assertThat(messages(writer)).hasSize(Frame.MAX_MESSAGES);
        for (int i = 0; i <= Frame.MAX_MESSAGES; i++) {
            writer.add(new RuntimeMessage.ForwardAck(1, 3, 2));
        }
        assertThatThrownBy(() -> messages(writer)).isInstanceOf(MalformedException.class);
    }

    /** Such a number would stay in the log or on disk, and halt the nodes again after each start. */
    @Test
    void aNumberThatNoClusterReachesIsRefused() {
        Frame.Writer writer = new Frame.Writer(ADDRESS, Channel.RUNTIME, RuntimeCodec.CODEC, new WireOutput(1000));
        writer.add(new RuntimeMessage.ForwardAck(1, 1L << 60, 2));
        assertThatThrownBy(() -> messages(writer)).isInstanceOf(MalformedException.class);
    }

    private static List<Message> messages(Frame.Writer writer) {
        ByteBuffer whole = ByteBuffer.allocate(writer.size());
        writer.take(0, true).forEach(part -> whole.put(part.duplicate()));
        return new Frame.Reader(whole.flip()).messages(RuntimeCodec.CODEC);
    }

    @Test
    void everyMessageCanBeWritten() {
        List<Class<?>> kinds = kinds(RuntimeMessage.class);
        assertThat(kinds).hasSizeGreaterThan(15).allMatch(RuntimeCodec.CODEC::knows);
    }

    private static List<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .flatMap(kind -> kinds(kind).stream())
                        .toList()
                : List.of(type);
    }

    @Test
    void mutatedFramesAreReadOrRefusedButNeverCrash() {
        byte[] whole = frame();
        for (long seed = 1; seed <= 20_000; seed++) {
            Randomness random = new Randomness(seed);
            byte[] bytes = Arrays.copyOf(whole, (int) random.between(0, whole.length));
            for (int i = 0; i < random.between(0, 3) && bytes.length > 0; i++) {
                bytes[(int) random.below(bytes.length)] = (byte) random.nextLong();
            }
            try {
                new Frame.Reader(ByteBuffer.wrap(bytes)).messages(RuntimeCodec.CODEC);
            } catch (MalformedException e) {
                assertThat(e.getMessage()).as("seed %d", seed).isNotEmpty();
            }
        }
    }

    @Test
    void theListsOfAProfileAndOfFactsHaveALimit() {
        assertThat(readWithList(profileHead(), 1_024)).isNotNull();
        assertThat(readWithList(factsHead(), 1_024)).isNotNull();
        assertThatThrownBy(() -> readWithList(profileHead(), 1_025)).isInstanceOf(MalformedException.class);
        assertThatThrownBy(() -> readWithList(factsHead(), 1_025)).isInstanceOf(MalformedException.class);
    }

    private static WireOutput profileHead() {
        return new WireOutput(10_000).number(110).text("zone").number(1).flag(true);
    }

    private static WireOutput factsHead() {
        return new WireOutput(10_000).number(111);
    }

    /** The two bytes of each item are valid as a node and as a fact. */
    private static Object readWithList(WireOutput head, int items) {
        head.list(Collections.nCopies(items, NodeId.of("a")), (node, to) -> to.node(node));
        return RuntimeCodec.CODEC.read(new WireInput(head.toBytes()), EntryRange.of(0, EntryBlock.EMPTY));
    }
}
