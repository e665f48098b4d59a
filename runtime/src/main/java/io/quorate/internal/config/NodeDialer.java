package io.quorate.internal.config;

import com.typesafe.config.Config;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;

/** Finds the dialer of the transport that a node uses, for the commands of an operator. */
public final class NodeDialer {
    private NodeDialer() {}

    /**
     * Returns the dialer for the cluster of a node. If a decorator has none, it is that of the transport inside.
     *
     * @param builder the builder from which the node starts
     * @param file the configuration file of the node
     * @return empty if the transport has none
     * @throws io.quorate.api.ConfigurationException if settings are invalid; lists all problems
     */
    public static Optional<Dialer> of(ReplicaBuilder builder, Path file) {
        return of(builder, ConfigurationFiles.read(file));
    }

    /** Returns the dialer for a configuration that has been read already. */
    public static Optional<Dialer> of(ReplicaBuilder builder, Config config) {
        return ofOutermost(builder, config)
                .or(() -> builder.overrides().decorators().containsKey(Transport.class)
                        ? ofOutermost(builder.undecorated(), config)
                        : Optional.empty());
    }

    private static Optional<Dialer> ofOutermost(ReplicaBuilder builder, Config config) {
        Transport transport = builder.factory(config).transport();
        return transport.dialer().or(() -> registeredBeside(transport, builder.loader()));
    }

    private static Optional<Dialer> registeredBeside(Transport transport, ClassLoader loader) {
        String home = transport.getClass().getPackageName() + ".";
        return ServiceLoader.load(Dialer.class, loader).stream()
                .filter(provider -> provider.type().getName().startsWith(home))
                .findFirst()
                .map(ServiceLoader.Provider::get);
    }
}
