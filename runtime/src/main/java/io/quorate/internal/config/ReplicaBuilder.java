package io.quorate.internal.config;

import com.google.inject.Module;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.api.Replica;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.internal.recovery.NodeDirectory;
import io.quorate.internal.replica.LocalReplica;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Hello;
import io.quorate.spi.MalformedException;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReplicaObserver;
import io.quorate.spi.Status;
import io.quorate.spi.plugin.Plugin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Builds replicas in a way that the defaults of {@link io.quorate.Quorate} do not cover. Immutable, so one object can start any
 * number of replicas.
 */
public final class ReplicaBuilder {
    public static final ReplicaBuilder DEFAULT =
            new ReplicaBuilder(List.of(), Optional.empty(), ReplicaObserver.NONE, Overrides.NONE);

    private final List<Plugin> plugins;
    private final Optional<ClassLoader> loader;
    private final ReplicaObserver observer;
    private final Overrides overrides;

    private ReplicaBuilder(
            List<Plugin> plugins, Optional<ClassLoader> loader, ReplicaObserver observer, Overrides overrides) {
        this.overrides = overrides;
        this.plugins = List.copyOf(plugins);
        this.loader = loader;
        this.observer = observer;
    }

    /**
     * Adds plugins to those that the class path lists in {@code META-INF/services}.
     *
     * @param more the plugins; not null. If its class is also on that list, a plugin is used once
     * @return a copy with these plugins
     */
    public ReplicaBuilder with(Plugin... more) {
        List<Plugin> all = new ArrayList<>(plugins);
        all.addAll(List.of(more));
        return new ReplicaBuilder(all, loader, observer, overrides);
    }

    /**
     * Sets the class loader that finds plugins. The default is the thread's context class loader, or the one of this
     * library if there is none.
     *
     * @param loader the class loader; not null
     * @return a copy with this class loader
     */
    public ReplicaBuilder classLoader(ClassLoader loader) {
        return new ReplicaBuilder(plugins, Optional.of(loader), observer, overrides);
    }

    /**
     * Sets the observer of the replicas.
     *
     * @param observer the observer; not null
     * @return a copy with this observer
     */
    public ReplicaBuilder observer(ReplicaObserver observer) {
        return new ReplicaBuilder(plugins, loader, Objects.requireNonNull(observer, "observer"), overrides);
    }

    /**
     * Offers objects to plugins; see {@link io.quorate.QuorateBuilder#provide}.
     *
     * @param objects binds them; its bindings replace earlier ones
     * @return a copy with these objects
     */
    public ReplicaBuilder offer(Module objects) {
        return new ReplicaBuilder(plugins, loader, observer, overrides.offering(objects));
    }

    /**
     * Replaces the chosen plugin of one kind; see {@link io.quorate.QuorateBuilder}.
     *
     * @param part the type that the plugin creates
     * @param module binds this type
     * @return a copy with this component
     */
    public ReplicaBuilder replace(Class<?> part, Module module) {
        return new ReplicaBuilder(plugins, loader, observer, overrides.replacing(part, module));
    }

    /**
     * Wraps the components of one kind; see {@link io.quorate.QuorateBuilder#decorate}.
     *
     * @param part their type
     * @param around the decorator
     * @param <T> their type
     * @return a copy with this decorator
     */
    public <T> ReplicaBuilder decorate(Class<T> part, UnaryOperator<T> around) {
        return new ReplicaBuilder(plugins, loader, observer, overrides.decorating(part, around));
    }

    /**
     * Starts a replica from a file; see {@link io.quorate.Quorate#read}.
     *
     * @param file the configuration file
     * @param machine the state machine
     * @param <S> the type of its state
     * @return the running replica; the caller closes it
     * @throws ConfigurationException if settings are invalid; lists all problems
     * @throws IllegalArgumentException if a type of the application has no format
     * @throws StartException if the storage or the address is unusable or in use, or the types do not fit the stored data
     */
    public <S> Replica<S> start(Path file, StateMachine<S> machine) {
        return start(ConfigurationFiles.read(file), machine);
    }

    /**
     * Starts a replica. Blocks until the storage is recovered.
     *
     * @param config the configuration. The library reads only the section {@code quorate}. Unresolved references are
     *     resolved with the environment
     * @param machine the state machine
     * @param <S> the type of its state
     * @return the running replica; the caller closes it
     * @throws ConfigurationException if settings are invalid; lists all problems
     * @throws IllegalArgumentException if a type of the application has no format
     * @throws StartException if the storage or the address is unusable or in use, or the types do not fit the stored data
     */
    public <S> Replica<S> start(Config config, StateMachine<S> machine) {
        return start(config, machine, HeapCheck.PROCESS);
    }

    <S> Replica<S> start(Config config, StateMachine<S> machine, HeapCheck heap) {
        PartsFactory factory = factory(config);
        heap.checkRetentions(machine);
        HeapCheck.Share share = heap.share();
        try {
            ReplicaObserver releasing = new ReleaseAtHalt(share, observer);
            return LocalReplica.start(factory.create(machine, releasing, share), share::release);
        } catch (RuntimeException | Error e) {
            share.release();
            if (e instanceof StartException failure) {
                throw factory.placed(failure);
            }
            throw e;
        }
    }

    /**
     * Opens the directory of a node that does not run, for the commands of an operator.
     *
     * @param file the configuration file of the node
     * @return the directory; the caller closes its storage
     * @throws ConfigurationException if settings are invalid; lists all problems
     */
    public NodeDirectory directory(Path file) {
        return factory(ConfigurationFiles.read(file)).directory();
    }

    /**
     * Checks the settings and starts nothing. A program can then report these problems together with those of its own
     * settings. May block to look up the node's host name.
     *
     * @param config as for {@link #start}
     * @return all problems; empty if there are none
     */
    public List<Problem> check(Config config) {
        try {
            factory(config).risks();
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems();
        }
    }

    /**
     * Checks the settings as {@link #check} does, and finds those that are dangerous in production. May block to look up host names.
     *
     * @param config as for {@link #start}
     * @return valid settings that may cost data, security or availability; empty if there are none
     * @throws ConfigurationException if settings are invalid; lists all problems
     */
    public List<Problem> risks(Config config) {
        PartsFactory factory = factory(config);
        return Stream.concat(factory.risks().stream(), factory.risksOfNames().stream())
                .toList();
    }

    /**
     * Creates a protocol with its default settings, without a replica. For simulators.
     *
     * @param name the name as in a configuration file
     * @return the factory of its cores
     * @throws ConfigurationException if the class path has no such protocol
     */
    public ProtocolFactory protocol(String name) {
        return factory(ConfigFactory.parseMap(Map.of("quorate.protocol", name), "the name of the protocol"))
                .protocol();
    }

    /** Returns the name of the protocol that a configuration file would choose with a text such as {@code RAFT}, or else the text. */
    public String protocolName(String typed) {
        Plugins found = plugins();
        String usual = Spellings.word(typed);
        return !found.has(Plugin.Role.PROTOCOL, typed) && found.has(Plugin.Role.PROTOCOL, usual) ? usual : typed;
    }

    PartsFactory factory(Config config) {
        return new PartsFactory(ConfigurationFiles.resolved(config), plugins(), reference(), overrides);
    }

    ClassLoader loader() {
        return loader.or(() -> Optional.ofNullable(Thread.currentThread().getContextClassLoader()))
                .orElseGet(ReplicaBuilder.class::getClassLoader);
    }

    Plugins plugins() {
        return Plugins.find(plugins, loader());
    }

    ReferenceSettings reference() {
        Set<ClassLoader> loaders = new LinkedHashSet<>(Arrays.asList(loader(), ReplicaBuilder.class.getClassLoader()));
        plugins.forEach(plugin -> loaders.add(plugin.getClass().getClassLoader()));
        return ReferenceSettings.load(loaders);
    }

    Overrides overrides() {
        return overrides;
    }

    /** Returns a copy that creates the parts inside the decorators. */
    ReplicaBuilder undecorated() {
        return new ReplicaBuilder(
                plugins, loader, observer, new Overrides(overrides.objects(), overrides.replacements(), Map.of()));
    }

    /** Passes all calls to an observer, and releases the share of a replica that halts: its buffers no longer fill. */
    private record ReleaseAtHalt(HeapCheck.Share share, ReplicaObserver observer) implements ReplicaObserver {
        @Override
        public void halted(Throwable cause) {
            share.release();
            observer.halted(cause);
        }

        @Override
        public void opened(long number) {
            observer.opened(number);
        }

        @Override
        public void turned(Status status) {
            observer.turned(status);
        }

        @Override
        public void decided(long first, EntryBlock entries) {
            observer.decided(first, entries);
        }

        @Override
        public void threw(Throwable cause) {
            observer.threw(cause);
        }

        @Override
        public void degraded(Throwable cause) {
            observer.degraded(cause);
        }

        @Override
        public void unreadable(Hello from, MalformedException cause) {
            observer.unreadable(from, cause);
        }
    }
}
