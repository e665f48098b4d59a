package io.quorate.examples.transport;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamDialer;
import io.quorate.spi.stream.Streams;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class SilentListenerTest {
    /** The command {@code admin} dials again only after this exception. */
    @Test
    void aDialThatIsAcceptedButNotAnsweredEndsWithATimeoutOfTheSocket(@TempDir Path directory) throws IOException {
        Streams streams = new UnixStreams(directory);
        Dialer dialer = new StreamDialer(streams) {};
        Streams.Listener silent = streams.listen("n1:1");
        try (silent) {
            assertThatThrownBy(() -> dialer.dial("n1:1", Duration.ofSeconds(5)))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }
}
