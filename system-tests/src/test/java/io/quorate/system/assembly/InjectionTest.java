package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.name.Names;
import com.google.inject.util.Types;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.QuorateModule;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Problem;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.omnipaxos.plugin.OmniPaxosPlugin;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.LogStorage;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Settings;
import io.quorate.spi.plugin.WrappedPlugin;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.FileSettings;
import io.quorate.testkit.ForwardingTransport;
import io.quorate.testkit.FreePorts;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Provider;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application gives objects and parts to real replicas of one node, through Guice or through the builder. */
@Tag("slow")
class InjectionTest {
    private static final StateMachine<Sum> MACHINE = StateMachine.of(Sum::new).command(1, Add.class);
    private static final Key<Replica<Sum>> REPLICA = new Key<>() {};

    @TempDir
    private Path directory;

    /** The parts whose methods a replica has called through {@link #watched}. */
    private final Set<Class<?>> used = ConcurrentHashMap.newKeySet();

    static final class Sum {
        long sum;
    }

    record Add(long amount) implements Command<Sum, Long> {
        @Override
        public Long apply(Sum state, Context context) {
            return state.sum += amount;
        }
    }

    /** An object of the application. */
    record Volume(Path root) {
        LogStorage storage(String name) {
            return new FileLogStorage(new FileSettings(root.resolve(name), FileSettings.MIN_SEGMENT, 0, false));
        }
    }

    static final class OnVolume implements Provider<LogStorage> {
        private final LogStorage storage;

        @Inject
        OnVolume(Volume volume, NodeId node, @Named("quorate.cluster") String cluster, Settings settings) {
            settings.bytes("spare-bytes", 0, 1 << 30);
            storage = volume.storage(cluster + "-" + node);
        }

        @Override
        public LogStorage get() {
            return storage;
        }
    }

    static final class VolumePlugin extends Plugin {
        VolumePlugin() {
            super(Role.STORAGE, "volume", SPI_VERSION, OnVolume.class);
        }

        @Override
        public String section() {
            return "storage-file";
        }
    }

    private static Config node(String... lines) {
        return ConfigFactory.parseString("quorate { cluster = sums, node = n1, protocol = omnipaxos, members.n1 = \""
                + FreePorts.address() + "\"\n" + String.join("\n", lines) + "}");
    }

    private Config inFiles(String... lines) {
        return node(lines)
                .withValue(
                        "quorate.storage-file.directory",
                        ConfigValueFactory.fromAnyRef(directory.resolve("files").toString()));
    }

    private static void assertServes(Replica<Sum> replica) {
        try (replica) {
            assertThat(replica.session().join().propose(new Add(42)).join().orThrow())
                    .isEqualTo(42);
        }
    }

    private <T> T watched(Class<T> part, T plain) {
        return part.cast(Proxy.newProxyInstance(
                part.getClassLoader(), new Class<?>[] {part}, (proxy, method, arguments) -> {
                    used.add(part);
                    try {
                        return method.invoke(plain, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theReplicaIsAlsoBoundAsAClient(boolean applicationLinksIt) {
        Key<Client<Sum>> client = new Key<>() {};
        Module own = applicationLinksIt ? binder -> binder.bind(client).to(REPLICA) : binder -> {};
        Injector injector = Guice.createInjector(QuorateModule.of(Sum.class, MACHINE, inFiles()), own);
        try (Replica<Sum> replica = injector.getInstance(REPLICA)) {
            assertThat(injector.getInstance(client)).isSameAs(replica);
        }
    }

    @Test
    void aPluginInjectsObjectsOfTheApplicationAndFactsOfItsNode() {
        Injector injector = Guice.createInjector(
                binder -> binder.bind(Volume.class).toInstance(new Volume(directory)),
                binder -> binder.bind(Config.class).toInstance(node("storage = volume")),
                QuorateModule.of(Sum.class, MACHINE).using(Quorate.builder().with(new VolumePlugin())));
        injector.getInstance(QuorateBuilder.class);
        assertThat(directory).as("before the replica is needed").isEmptyDirectory();
        assertThat(injector.getInstance(REPLICA)).isSameAs(injector.getInstance(REPLICA));
        assertServes(injector.getInstance(REPLICA));
        assertThat(directory.resolve("sums-n1")).isNotEmptyDirectory();
    }

    @Test
    void qualifiersTellReplicasAndTheirObjectsApart() {
        QuorateBuilder builder = Quorate.builder().with(new VolumePlugin());
        Injector injector = Guice.createInjector(binder -> {
            binder.bind(Volume.class).toInstance(new Volume(directory.resolve("shared")));
            binder.bind(Volume.class).annotatedWith(Names.named("b")).toInstance(new Volume(directory.resolve("own")));
            binder.bind(Key.get(LogStorage.class, Names.named("c")))
                    .toProvider(() -> new Volume(directory).storage("replaced"));
            for (String name : List.of("a", "b", "c")) {
                binder.install(QuorateModule.of(Sum.class, MACHINE, node("storage = volume"))
                        .using(builder)
                        .annotatedWith(Names.named(name)));
            }
        });
        List.of("a", "b", "c").stream()
                .map(name -> injector.getInstance(REPLICA.withAnnotation(Names.named(name))))
                .toList()
                .forEach(InjectionTest::assertServes);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("shared", "own", "replaced");
    }

    private static final List<Class<?>> PARTS = List.of(
            LogStorage.class,
            Transport.class,
            ProtocolFactory.class,
            ElectionFactory.class,
            ReconfigurationPolicy.class);

    @SuppressWarnings("unchecked") // The key has exactly this type.
    private <T> Module decorating(Class<T> part) {
        Key<UnaryOperator<T>> key =
                (Key<UnaryOperator<T>>) Key.get(Types.newParameterizedType(UnaryOperator.class, part));
        return binder -> binder.bind(key).toInstance(plain -> watched(part, plain));
    }

    @Test
    void aBindingDecoratesEachKindOfPart() {
        Module decorators = binder -> PARTS.forEach(part -> binder.install(decorating(part)));
        assertServes(Guice.createInjector(decorators, QuorateModule.of(Sum.class, MACHINE, inFiles()))
                .getInstance(REPLICA));
        assertThat(used).containsExactlyInAnyOrderElementsOf(PARTS);
    }

    /** The replacement is the part that another configuration would have created. */
    @ParameterizedTest
    @ValueSource(
            classes = {
                LogStorage.class,
                Transport.class,
                ProtocolFactory.class,
                ElectionFactory.class,
                ReconfigurationPolicy.class
            })
    <T> void aBindingReplacesEachKindOfPart(Class<T> part) {
        Map<Class<?>, T> made = new ConcurrentHashMap<>();
        Config config = inFiles();
        Quorate.builder()
                .decorate(part, plain -> {
                    made.putIfAbsent(part, plain); // The first protocol is omnipaxos.
                    return plain;
                })
                .check(config);
        Module replacement = binder -> binder.bind(part).toProvider(() -> watched(part, made.get(part)));
        assertServes(Guice.createInjector(replacement, QuorateModule.of(Sum.class, MACHINE, config))
                .getInstance(REPLICA));
        assertThat(used).containsExactly(part);
    }

    static final class HostStorage implements Provider<LogStorage> {
        @Inject
        Volume volume;

        @Inject
        NodeId node;

        @Override
        public LogStorage get() {
            return volume.storage(node.text());
        }
    }

    @Test
    void aReplacedStorageNeedsNoSettingsAndCanInjectItsNode() {
        Injector injector = Guice.createInjector(QuorateModule.of(Sum.class, MACHINE, node()), binder -> {
            binder.bind(Volume.class).toInstance(new Volume(directory));
            binder.bind(LogStorage.class).toProvider(HostStorage.class);
        });
        assertThat(injector.getInstance(QuorateBuilder.class).check(node())).isEmpty();
        assertServes(injector.getInstance(REPLICA));
        assertThat(directory.resolve("n1")).isNotEmptyDirectory();
    }

    /** The commands for operators use the builder with any file, and close what they get. */
    @Test
    void aBoundPartServesOnlyItsOwnNodeAndReplica() {
        Injector injector = Guice.createInjector(
                QuorateModule.of(Sum.class, MACHINE, node()),
                binder -> binder.bind(LogStorage.class).toInstance(new Volume(directory).storage("n1")));
        QuorateBuilder builder = injector.getInstance(QuorateBuilder.class);
        assertThat(builder.check(node("node = n2", "members.n2 = \"localhost:1\""))
                        .toString())
                .contains("binds the LogStorage of node n1, but this is the configuration of n2");
        assertServes(injector.getInstance(REPLICA));
        assertThat(builder.check(node()).toString()).contains("is a singleton");
    }

    @Test
    void theEmptyFieldsOfAPluginsObjectAreInjected() {
        class Naming extends ForwardingTransport {
            @Inject
            NodeId node;

            Naming(Transport plain) {
                super(plain);
            }
        }
        Naming[] made = new Naming[1];
        Quorate.builder()
                .decorate(Transport.class, plain -> made[0] = new Naming(plain))
                .check(inFiles());
        Plugin plugin = new Plugin(Plugin.Role.TRANSPORT, "own", Plugin.SPI_VERSION, settings -> made[0]) {};
        assertThat(Quorate.with(plugin).check(inFiles("transport = own"))).isEmpty();
        assertThat(made[0].node).isEqualTo(NodeId.of("n1"));
    }

    @Test
    void theBuilderDoesTheSameWithoutGuice() {
        QuorateBuilder builder = Quorate.builder()
                .with(new VolumePlugin())
                .provide(Volume.class, new Volume(directory.resolve("wrong")))
                .provide(Volume.class, new Volume(directory))
                .decorate(ElectionFactory.class, plain -> watched(ElectionFactory.class, plain))
                .decorate(LogStorage.class, plain -> watched(LogStorage.class, plain));
        assertServes(builder.start(node("storage = volume"), MACHINE));
        assertServes(builder.replace(LogStorage.class, () -> new Volume(directory).storage("replaced"))
                .start(node(), MACHINE));
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("sums-n1", "replaced");
        assertThat(used).containsExactlyInAnyOrder(ElectionFactory.class, LogStorage.class);
    }

    @Test
    void aCheckNamesAMissingObjectAndAWrongSetting() {
        QuorateBuilder builder = Quorate.builder().with(new VolumePlugin());
        assertThat(builder.check(node("storage = volume")))
                .singleElement()
                .extracting(Problem::text)
                .asString()
                .contains("Volume", "QuorateBuilder.provide");
        assertThat(builder.provide(Volume.class, new Volume(directory))
                        .check(node("storage = volume", "storage-file.spare-bytes = 2GiB")))
                .extracting(Problem::key)
                .containsExactly("quorate.storage-file.spare-bytes");
        assertThatThrownBy(() -> builder.decorate(String.class, text -> text))
                .hasMessageContaining("no part", "LogStorage");
    }

    static final class ViaTcp extends ForwardingTransport {
        @Inject
        ViaTcp(Transport[] tcp, NodeId node) {
            super(tcp[0]);
            assertThat(node.text()).isEqualTo("n1");
        }
    }

    @Test
    void theBuilderCreatesAReplacementLikeAPlugin() {
        Transport[] tcp = new Transport[1];
        Config config = inFiles();
        Quorate.builder().decorate(Transport.class, plain -> tcp[0] = plain).check(config);
        assertServes(Quorate.builder()
                .provide(Transport[].class, new Transport[] {watched(Transport.class, tcp[0])})
                .replace(Transport.class, ViaTcp.class)
                .start(config, MACHINE));
        assertThat(used).containsExactly(Transport.class);
    }

    /** Such an object comes from the injector of the application, which has injected it already. */
    @Test
    void theObjectOfAPluginIsNotInjectedAgain() {
        class Injected extends ForwardingTransport {
            @Inject
            Volume volume = new Volume(directory);

            Injected(Transport plain) {
                super(plain);
            }
        }
        Transport[] tcp = new Transport[1];
        Config config = inFiles();
        Quorate.builder().decorate(Transport.class, plain -> tcp[0] = plain).check(config);
        Plugin plugin =
                new Plugin(Plugin.Role.TRANSPORT, "own", Plugin.SPI_VERSION, settings -> new Injected(tcp[0])) {};
        assertServes(Quorate.with(plugin)
                .start(config.withValue("quorate.transport", ConfigValueFactory.fromAnyRef("own")), MACHINE));
    }

    @Test
    void aWrappedProtocolGetsItsElection() {
        Plugin wrapped = new WrappedPlugin<>(
                new OmniPaxosPlugin(), ProtocolFactory.class, plain -> watched(ProtocolFactory.class, plain));
        assertServes(Quorate.with(wrapped).start(inFiles("protocol = wrapped"), MACHINE));
        assertThat(used).containsExactly(ProtocolFactory.class);
    }
}
