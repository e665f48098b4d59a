package io.quorate.transport.tcp.plugin;

import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.SettingException;
import io.quorate.spi.plugin.Settings;
import io.quorate.transport.tcp.TcpSettings;
import io.quorate.transport.tcp.TcpTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The plugin {@code transport = tcp}. */
public final class TcpTransportPlugin extends Plugin {
    private static final long QUEUE_OVER_FRAME_BYTES = 64 << 10;
    private static final int MAX_COUNT = 65_536;
    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** Creates the plugin. */
    public TcpTransportPlugin() {
        super(Role.TRANSPORT, "tcp", SPI_VERSION, settings -> new TcpTransport(read(settings)));
    }

    static TcpSettings read(Settings settings) {
        boolean bound = !settings.config().getString("bind").isEmpty();
        int frame = (int) settings.bytes("max-frame-bytes", 4096, 1 << 30);
        Duration keepAlive = settings.time("keep-alive", SHORTEST, LONGEST);
        Duration redialMin = settings.time("redial-min", SHORTEST, LONGEST);
        return new TcpSettings(
                bound ? Optional.of(settings.nodeAddress("bind")) : Optional.empty(),
                frame,
                settings.bytes("queue-bytes", frame + QUEUE_OVER_FRAME_BYTES, 1L << 50),
                settings.time("handshake-timeout", SHORTEST, LONGEST),
                keepAlive,
                settings.time("silence-timeout", keepAlive.multipliedBy(2), LONGEST),
                redialMin,
                settings.time("redial-max", redialMin, LONGEST),
                settings.count("max-handshakes", 1, MAX_COUNT),
                settings.count("max-connections", 1, MAX_COUNT),
                Optional.of(tls(settings)));
    }

    private static TcpSettings.Tls tls(Settings settings) {
        String plain = settings.config().getString("tls.plain");
        if (!plain.equals("refused") && !plain.equals("accepted")) {
            throw new SettingException("tls.plain", "this is '" + plain + "', but must be refused or accepted");
        }
        boolean isGiven = !settings.config().getString("tls.directory").isEmpty();
        Optional<Path> directory = isGiven ? Optional.of(settings.directory("tls.directory")) : Optional.empty();
        return new TcpSettings.Tls(directory, plain.equals("accepted"));
    }
}
