package io.quorate.transport.tcp;

import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Unix;
import io.netty.util.NetUtil;
import io.quorate.spi.logging.GuardedLogger;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Chooses the sockets once for the process, by the Netty and the JVM that the application has. It loads the native
 * library of epoll only after all other checks, because that cannot be undone: a library of another version breaks
 * classes that all native transports of Netty share, and the JVM may print a warning.
 */
final class SocketChoice {
    private static final GuardedLogger LOG = new GuardedLogger(TcpTransport.class);
    /** The first version of Java that warns about native libraries. */
    private static final int RESTRICTING_JAVA = 24;

    static final SocketTypes BEST = choose(NettyVersions.of(Channel.class.getClassLoader()));

    private SocketChoice() {}

    static SocketTypes choose(NettyVersions versions) {
        if (!canNettyBePolled()) {
            LOG.info("the transport uses NIO and one more thread, because of the old version of Netty: {}", versions);
            return SocketTypes.UNPOLLED_NIO;
        }
        return System.getProperty("os.name").equals("Linux") && mayLoadEpoll(versions) && Epoll.isAvailable()
                ? SocketTypes.EPOLL
                : SocketTypes.NIO;
    }

    /** True if Netty has the method that {@link PolledLoop} overrides. */
    private static boolean canNettyBePolled() {
        try {
            var unused = Class.forName("io.netty.channel.ManualIoEventLoop").getDeclaredMethod("canBlock");
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    private static boolean mayLoadEpoll(NettyVersions versions) {
        if (versions.differ()) {
            LOG.warn(
                    "the transport uses NIO instead of epoll, because the jars of Netty have different versions: {}."
                            + " Other libraries that use epoll may fail. Import io.netty:netty-bom in your build",
                    versions);
            return false;
        }
        if (!versions.missing().isEmpty()) {
            LOG.info(
                    "the transport uses NIO instead of epoll, because it does not find {}",
                    String.join(", ", versions.missing()));
            return false;
        }
        // The first module loads the library, and the others have its native methods.
        List<Module> users = List.of(NetUtil.class.getModule(), Unix.class.getModule(), Epoll.class.getModule());
        if (!users.stream().allMatch(SocketChoice::hasNativeAccess)) {
            LOG.info(
                    "the transport uses NIO; for epoll, start Java with --enable-native-access={}",
                    users.stream()
                            .map(module -> module.isNamed() ? module.getName() : "ALL-UNNAMED")
                            .distinct()
                            .collect(Collectors.joining(",")));
            return false;
        }
        return true;
    }

    private static boolean hasNativeAccess(Module module) {
        try {
            return Runtime.version().feature() < RESTRICTING_JAVA
                    || (boolean) Module.class.getMethod("isNativeAccessEnabled").invoke(module);
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
