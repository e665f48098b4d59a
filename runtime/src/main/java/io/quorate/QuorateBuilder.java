package io.quorate;

import com.typesafe.config.Config;
import io.quorate.api.Problem;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.internal.config.Overrides;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReplicaObserver;
import io.quorate.spi.plugin.Plugin;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Starts replicas whose components come from the application as well as from the configuration. {@link QuorateModule} does the
 * same with Guice bindings. Immutable and thread-safe, so one object can start any number of replicas.
 *
 * <pre>
 * Replica&lt;Orders&gt; replica = Quorate.builder()
 *         .provide(DataSource.class, pool)
 *         .decorate(Transport.class, TracedTransport::new)
 *         .start(file, Orders.MACHINE);
 * </pre>
 *
 * <p>A <em>component</em> is one of the types that plugins create: {@link io.quorate.spi.LogStorage},
 * {@link io.quorate.spi.Transport}, {@link ProtocolFactory}, {@link io.quorate.spi.ElectionFactory} and
 * {@link io.quorate.spi.ReconfigurationPolicy}. Components are also created to check a configuration, so creating one must not
 * open anything. No argument may be null.
 */
public final class QuorateBuilder {
    private final ReplicaBuilder internal;

    QuorateBuilder(ReplicaBuilder internal) {
        this.internal = internal;
    }

    /**
     * Adds plugins to those on the class path. A configuration selects them by name.
     *
     * @param plugins the plugins
     * @return a copy with these plugins
     */
    public QuorateBuilder with(Plugin... plugins) {
        return new QuorateBuilder(internal.with(plugins));
    }

    /**
     * Makes an object available to plugins' {@code @Inject} constructors. Quorate never changes or closes it.
     *
     * @param type the exact type of the parameters that receive it
     * @param object the object
     * @param <T> the type
     * @return a copy with this object, replacing any earlier one of the same type
     * @throws IllegalArgumentException if the type is a component type
     */
    public <T> QuorateBuilder provide(Class<T> type, T object) {
        Objects.requireNonNull(object, "object");
        if (Overrides.PARTS.contains(type)) {
            throw new IllegalArgumentException(
                    "a " + type.getSimpleName() + " is a part of a replica: pass it to replace");
        }
        return new QuorateBuilder(internal.offer(binder -> binder.bind(type).toProvider(() -> object)));
    }

    /**
     * Replaces a component with your own, whichever plugin is configured. A protocol replaces the one with the same name.
     *
     * @param part the component's type
     * @param create returns a new object for each call, because a replica closes its storage and its transport
     * @param <T> the type
     * @return a copy with this component
     * @throws IllegalArgumentException if the type is not a component type
     */
    public <T> QuorateBuilder replace(Class<T> part, Supplier<? extends T> create) {
        Objects.requireNonNull(create, "create");
        return new QuorateBuilder(
                internal.replace(part, binder -> binder.bind(part).toProvider(create::get)));
    }

    /**
     * Replaces a component with your own class, instantiated like a plugin's: its {@code @Inject} constructor can receive the
     * {@linkplain #provide provided} objects and the {@linkplain Plugin facts about the node}.
     *
     * @param part the component's type
     * @param implementation its class
     * @param <T> the type
     * @return a copy with this component
     * @throws IllegalArgumentException if the type is not a component type
     */
    public <T> QuorateBuilder replace(Class<T> part, Class<? extends T> implementation) {
        Objects.requireNonNull(implementation, "implementation");
        return new QuorateBuilder(
                internal.replace(part, binder -> binder.bind(part).to(implementation)));
    }

    /**
     * Wraps a component, whether it comes from a plugin or from {@code replace}. A protocol decorator receives each of the node's
     * protocols. A decorator must also forward its interface's default methods.
     *
     * @param part the component's type
     * @param around receives the component, or the previous decorator's result
     * @param <T> the type
     * @return a copy with this decorator
     * @throws IllegalArgumentException if the type is not a component type
     */
    public <T> QuorateBuilder decorate(Class<T> part, UnaryOperator<T> around) {
        return new QuorateBuilder(internal.decorate(part, Objects.requireNonNull(around, "around")));
    }

    /**
     * Sets the class loader that finds plugins. The default is the thread's context class loader.
     *
     * @param loader the class loader
     * @return a copy with this class loader
     */
    public QuorateBuilder classLoader(ClassLoader loader) {
        return new QuorateBuilder(internal.classLoader(loader));
    }

    /**
     * Sets the replicas' observer.
     *
     * @param observer the observer
     * @return a copy with this observer
     */
    public QuorateBuilder observer(ReplicaObserver observer) {
        return new QuorateBuilder(internal.observer(observer));
    }

    /**
     * Starts a replica as {@link Quorate#start(Path, StateMachine)} does.
     *
     * @param file the configuration file
     * @param machine the state machine
     * @param <S> the state's type
     * @return the running replica; the caller closes it
     */
    public <S> Replica<S> start(Path file, StateMachine<S> machine) {
        return internal.start(file, machine);
    }

    /**
     * Starts a replica as {@link Quorate#start(Config, StateMachine)} does.
     *
     * @param config the configuration
     * @param machine the state machine
     * @param <S> the state's type
     * @return the running replica; the caller closes it
     */
    public <S> Replica<S> start(Config config, StateMachine<S> machine) {
        return internal.start(config, machine);
    }

    /**
     * Checks the settings and components without starting anything.
     *
     * @param config the configuration
     * @return all problems; empty if there are none
     */
    public List<Problem> check(Config config) {
        return internal.check(config);
    }

    /**
     * Creates a protocol with its default settings, without a replica, for instance for the testkit's simulator.
     *
     * @param name the protocol's name, as in a configuration file
     * @return the factory of its cores
     * @throws io.quorate.api.ConfigurationException if no plugin provides this protocol
     */
    public ProtocolFactory protocol(String name) {
        return internal.protocol(name);
    }

    /**
     * Returns the same choices in the form that Quorate's own tools use. It may change in any release.
     *
     * @return the runtime's builder
     * @hidden
     */
    public ReplicaBuilder internal() {
        return internal;
    }
}
