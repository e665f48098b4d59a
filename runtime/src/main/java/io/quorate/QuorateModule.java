package io.quorate;

import com.google.inject.Binder;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Scopes;
import com.google.inject.util.Types;
import com.typesafe.config.Config;
import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.internal.config.HostBindings;
import java.lang.annotation.Annotation;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Binds a replica in an application's Guice injector. Immutable.
 *
 * <pre>
 * install(QuorateModule.of(Orders.class, Orders.MACHINE, config));
 * </pre>
 *
 * <p>It binds {@code Replica<Orders>} as a singleton, which starts when Guice creates it, and which the application closes.
 * {@code Client<Orders>} is the same object. The module also binds the node's {@link NodeId}, and the {@link QuorateBuilder} from
 * which the replica starts. Getting these two starts nothing.
 *
 * <p>The replica uses the injector's explicit bindings:
 *
 * <ul>
 *   <li>Plugins can inject each of them, such as a {@code DataSource}.
 *   <li>A binding of a {@linkplain QuorateBuilder component}, such as {@code LogStorage}, replaces the configured plugin.
 *   <li>A binding such as {@code UnaryOperator<LogStorage>} decorates the component.
 * </ul>
 *
 * <p>The injector creates a class that is bound as a component, so that class can inject the {@link NodeId} and your
 * application's objects. If this module has a qualifier, the {@code NodeId} parameter needs it, too. For a protocol that needs
 * the chosen election, pass a builder with {@link QuorateBuilder#replace(Class, Class)} to {@link #using using} instead.
 *
 * @param <S> the state's type
 */
public final class QuorateModule<S> implements Module {
    private final Class<S> state;
    private final StateMachine<S> machine;
    private final Optional<Config> config;
    /** Carries the qualifier, if there is one. */
    private final Key<Config> qualified;

    private final QuorateBuilder builder;

    private QuorateModule(
            Class<S> state,
            StateMachine<S> machine,
            Optional<Config> config,
            Key<Config> qualified,
            QuorateBuilder builder) {
        this.state = Objects.requireNonNull(state, "state");
        this.machine = Objects.requireNonNull(machine, "machine");
        this.config = config;
        this.qualified = qualified;
        this.builder = Objects.requireNonNull(builder, "builder");
    }

    /**
     * Creates a module with a configuration.
     *
     * @param state the state's class
     * @param machine the state machine
     * @param config as for {@link Quorate#start(Config, StateMachine)}; {@link Quorate#read Quorate.read} reads a file
     * @param <S> the state's type
     * @return the module
     */
    public static <S> QuorateModule<S> of(Class<S> state, StateMachine<S> machine, Config config) {
        return new QuorateModule<>(state, machine, Optional.of(config), Key.get(Config.class), Quorate.builder());
    }

    /**
     * Creates a module that uses the {@link Config} that the application binds with this module's qualifier.
     *
     * @param state the state's class
     * @param machine the state machine
     * @param <S> the state's type
     * @return the module
     */
    public static <S> QuorateModule<S> of(Class<S> state, StateMachine<S> machine) {
        return new QuorateModule<>(state, machine, Optional.empty(), Key.get(Config.class), Quorate.builder());
    }

    /**
     * Adds a qualifier that distinguishes this replica from others in the injector. Its own bindings get the qualifier, and only
     * bindings with the qualifier replace or decorate its components. Its plugins prefer a qualified object to an unqualified
     * one.
     *
     * @param qualifier for instance {@code Names.named("orders")}
     * @return a copy with this qualifier
     */
    public QuorateModule<S> annotatedWith(Annotation qualifier) {
        return new QuorateModule<>(state, machine, config, qualified.withAnnotation(qualifier), builder);
    }

    /**
     * Adds a qualifier without attributes; see {@link #annotatedWith(Annotation)}.
     *
     * @param qualifier an annotation marked with {@code @Qualifier}
     * @return a copy with this qualifier
     */
    public QuorateModule<S> annotatedWith(Class<? extends Annotation> qualifier) {
        return new QuorateModule<>(state, machine, config, qualified.withAnnotation(qualifier), builder);
    }

    /**
     * Uses a builder's plugins and other choices. The injector's bindings take precedence.
     *
     * @param other for instance {@code Quorate.builder().with(new TapePlugin())}
     * @return a copy with this builder
     */
    public QuorateModule<S> using(QuorateBuilder other) {
        return new QuorateModule<>(state, machine, config, qualified, other);
    }

    @Override
    public void configure(Binder binder) {
        Provider<Injector> injector = binder.getProvider(Injector.class);
        Provider<Config> settings = config.isPresent() ? config::get : binder.getProvider(qualified);
        Key<QuorateBuilder> bound = qualified.ofType(QuorateBuilder.class);
        Provider<QuorateBuilder> starter = binder.getProvider(bound);
        AtomicBoolean hasStarted = new AtomicBoolean();
        binder.bind(bound)
                .toProvider(() -> new QuorateBuilder(
                        new HostBindings(injector.get(), qualified, hasStarted::get).addTo(builder.internal())));
        binder.bind(qualified.ofType(NodeId.class))
                .toProvider(() -> HostBindings.node(builder.internal(), settings.get()));
        binder.bind(replicaKey())
                .toProvider(() -> {
                    Replica<S> replica = starter.get().start(settings.get(), machine);
                    hasStarted.set(true);
                    return replica;
                })
                .in(Scopes.SINGLETON);
        // Guice accepts an equal link from the application.
        binder.bind(clientKey()).to(replicaKey());
    }

    @SuppressWarnings("unchecked") // The type has exactly this argument.
    private Key<Client<S>> clientKey() {
        return (Key<Client<S>>) qualified.ofType(Types.newParameterizedType(Client.class, state));
    }

    @SuppressWarnings("unchecked") // The type has exactly this argument.
    private Key<Replica<S>> replicaKey() {
        return (Key<Replica<S>>) qualified.ofType(Types.newParameterizedType(Replica.class, state));
    }
}
