package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which nodes are accepted, and the answers to the others. */
final class AdmissionTest extends TcpCase {
    private Handshake.Refused refusalOf(TransportNode node, byte[] greeting) throws IOException {
        try (RawSocket socket = RawSocket.dial(node.hello().address())) {
            Handshake.Answer answer = socket.send(greeting).answer();
            socket.awaitClosed();
            assertThat(answer).isInstanceOf(Handshake.Refused.class);
            return (Handshake.Refused) answer;
        }
    }

    @Test
    void aWelcomeSaysWhoAnswers() throws IOException {
        TransportNode node = start(N1, new Settings());
        try (RawSocket socket = RawSocket.dial(node.hello().address())) {
            socket.send(RawSocket.greeting(RawSocket.hello("orders", "n9", 1), "n1"));
            assertThat(socket.answer()).isEqualTo(new Handshake.Welcome(node.hello()));
        }
    }

    @Test
    void anotherClusterIsToldSo() throws IOException {
        TransportNode node = start(N1, new Settings());
        assertThat(refusalOf(node, RawSocket.greeting(RawSocket.hello("billing", "n9", 1), "n1")))
                .isEqualTo(new Handshake.Refused(
                        RefusalReason.WRONG_CLUSTER, "it belongs to cluster 'orders', not to 'billing'"));
        assertThat(counters(node).refused.sum()).isEqualTo(1);
        assertUnharmed(node);
    }

    @Test
    void whoMeantSomebodyElseIsToldSo() throws IOException {
        TransportNode node = start(N1, new Settings());
        assertThat(refusalOf(node, RawSocket.greeting(RawSocket.hello("orders", "n9", 1), "n7")))
                .isEqualTo(new Handshake.Refused(RefusalReason.WRONG_NODE, "it is n1, not n7"));
    }

    @Test
    void aNamesakeIsToldSo() throws IOException {
        TransportNode node = start(N1, new Settings());
        assertThat(refusalOf(node, RawSocket.greeting(RawSocket.hello("orders", "n1", 1), "n1"))
                        .code())
                .isEqualTo(RefusalReason.SAME_NODE.code());
    }

    @Test
    void anotherFormatIsToldSoWhateverItsBody() throws IOException {
        TransportNode node = start(N1, new Settings());
        byte[] body = {1, 2, 3};
        byte[] greeting = ByteBuffer.allocate(19)
                .putInt(Handshake.MAGIC)
                .putInt(77)
                .putInt(body.length)
                .putInt(Handshake.crc(body))
                .put(body)
                .array();
        assertThat(refusalOf(node, greeting))
                .isEqualTo(new Handshake.Refused(
                        RefusalReason.UNKNOWN_FORMAT, "it speaks format 1 and knows no format 77"));
    }

    /** The beginning of an introduction is the same in all releases. */
    @Test
    void aReleaseWithoutACommonFormatIsToldWhichNodeToUpgrade() throws IOException {
        TransportNode node = start(N1, new Settings());
        Handshake.Greeting greeting = new Handshake.Greeting(RawSocket.hello("orders", "n9", 1), N1);
        byte[] later = Handshake.bytes(greeting, new Release("9.1", 5, 7)).array();
        assertThat(refusalOf(node, later))
                .isEqualTo(new Handshake.Refused(
                        RefusalReason.UNKNOWN_FORMAT,
                        "n1 runs " + Release.PRESENT + ", n9 runs release 9.1 (formats 5 to 7);"
                                + " upgrade n1 first, to a release that also knows format 5"));
    }

    @Test
    void aNewerReleaseThatKnowsThisFormatIsLetIn() throws IOException {
        TransportNode node = start(N1, new Settings());
        Handshake.Greeting greeting = new Handshake.Greeting(RawSocket.hello("orders", "n9", 1), N1);
        try (RawSocket socket = RawSocket.dial(node.hello().address())) {
            socket.send(Handshake.bytes(greeting, new Release("9.1", 3, 5)).array());
            assertThat(socket.answer()).isInstanceOf(Handshake.Welcome.class);
        }
    }

    @Test
    void whatFollowsARefusedGreetingIsIgnored() throws IOException {
        TransportNode node = start(N1, new Settings());
        byte[] greeting = RawSocket.greeting(RawSocket.hello("billing", "n9", 1), "n1");
        byte[] more = ByteBuffer.allocate(greeting.length + 1000).put(greeting).array();
        assertThat(refusalOf(node, more).code()).isEqualTo(RefusalReason.WRONG_CLUSTER.code());
        assertThat(counters(node).refused.sum()).isEqualTo(1);
        assertUnharmed(node);
    }

    @Test
    void framesMayFollowTheGreetingAtOnce() throws IOException {
        TransportNode node = start(N1, new Settings());
        byte[] greeting = RawSocket.greeting(RawSocket.hello("orders", "n9", 1), "n1");
        byte[] frame = RawSocket.frame(OutgoingFrame.DATA, new byte[] {'h', 'i'});
        byte[] both = ByteBuffer.allocate(greeting.length + frame.length)
                .put(greeting)
                .put(frame)
                .array();
        try (RawSocket socket = RawSocket.dial(node.hello().address())) {
            socket.send(both);
            node.awaitText("hi");
        }
    }

    @Test
    void theNewestConnectionOfAStartReplacesItsOlderOne() throws IOException {
        TransportNode node = start(N1, new Settings());
        Hello hello = RawSocket.hello("orders", "n9", 1);
        try (RawSocket old = RawSocket.dial(node.hello().address());
                RawSocket same = RawSocket.dial(node.hello().address())) {
            old.enter(hello, "n1");
            same.enter(hello, "n1");
            old.awaitClosed();
            same.send(RawSocket.frame(OutgoingFrame.DATA, new byte[] {'h', 'i'}));
            node.awaitText("hi");
            assertThat(node.arrivals().get(0).from()).isEqualTo(hello);
            node.transport().reply(hello, List.of(ByteBuffer.allocate(5)));
            same.readFrames(1);
        }
    }

    @Test
    void aStartWithAHugeNumberDoesNotDisturbTheConnectionOfTheRealNode() throws IOException {
        TransportNode node = start(N1, new Settings());
        try (RawSocket socket = RawSocket.dial(node.hello().address());
                RawSocket other = RawSocket.dial(node.hello().address())) {
            socket.enter(RawSocket.hello("orders", "n9", 5), "n1");
            other.enter(RawSocket.hello("orders", "n9", Long.MAX_VALUE), "n1");
            other.send(RawSocket.frame(OutgoingFrame.DATA, new byte[] {'h', 'o'}));
            node.awaitText("ho");
            socket.send(RawSocket.frame(OutgoingFrame.DATA, new byte[] {'h', 'i'}));
            node.awaitText("hi");
        }
    }

    @Test
    void overTheCapNewcomersAreRefusedUntilSomebodyLeaves() throws IOException {
        Settings settings = new Settings();
        settings.maxConnections = 2;
        TransportNode node = start(N1, settings);
        byte[] third = RawSocket.greeting(RawSocket.hello("orders", "n7", 1), "n1");
        try (RawSocket stays = RawSocket.dial(node.hello().address())) {
            stays.enter(RawSocket.hello("orders", "n9", 1), "n1");
            try (RawSocket leaves = RawSocket.dial(node.hello().address())) {
                leaves.enter(RawSocket.hello("orders", "n8", 1), "n1");
                assertThat(refusalOf(node, third).code()).isEqualTo(RefusalReason.TOO_MANY.code());
            }
            assertUnharmed(node);
        }
    }
}
