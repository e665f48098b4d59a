package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.spi.Hello;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

final class SocketErrorTest extends TcpCase {
    /** Collects the lines of the log while the transport writes them. */
    private static final class Lines extends AppenderBase<ILoggingEvent> {
        final Queue<String> all = new ConcurrentLinkedQueue<>();

        @Override
        protected void append(ILoggingEvent event) {
            all.add(event.getFormattedMessage());
        }
    }

    static Stream<SocketTypes> sockets() {
        return Stream.of(SocketTypes.best(), SocketTypes.NIO);
    }

    @ParameterizedTest
    @MethodSource("sockets")
    void aNodeThatDoesNotRunIsReportedInPlainWords(SocketTypes sockets) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(TcpTransport.class);
        Lines lines = new Lines();
        lines.start();
        logger.addAppender(lines);
        Hello plain = RawSocket.hello("orders", "n1", 1);
        String address = FreePorts.address();
        Hello hello = new Hello("orders", plain.node(), plain.incarnation(), plain.start(), address, plain.protocols());
        TransportNode node = new TransportNode(hello, new TcpTransport(new Settings().build(), sockets), TIMEOUT);
        try {
            String nobody = FreePorts.address();
            node.start().transport().dial(Map.of(N2, nobody));
            await(
                    "a line about n2",
                    () -> lines.all.contains(
                            "no connection to n2 at " + nobody + ": connection refused; trying again"));
        } finally {
            node.close();
            logger.detachAppender(lines);
        }
    }

    @Test
    void onlyTheReasonRemains() {
        assertThat(reason("recvAddress(..) failed with error(-104): Connection reset by peer"))
                .isEqualTo("connection reset by peer");
        assertThat(reason("connection timed out after 2000 ms: /[fd00::1]:7400"))
                .isEqualTo("connection timed out after 2000 ms");
        assertThat(reason("finishConnect(..) failed with error(-113): No route to host: db/10.0.0.7:7400"))
                .as("the address of a name")
                .isEqualTo("no route to host: db/10.0.0.7:7400");
        assertThat(reason(null)).isEqualTo("java.io.IOException");
    }

    private static String reason(String message) {
        return SocketError.reason(new IOException(message));
    }
}
