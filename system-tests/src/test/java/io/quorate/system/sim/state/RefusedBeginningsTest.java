package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.internal.setup.RememberedTypes;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** States that would begin with a random value or with the date 1970, and the steps that open their old data. */
class RefusedBeginningsTest {
    private static final StateMachine<Shop> CONSTANT = shop(() -> new Shop(7));

    private final AtomicLong drawn = new AtomicLong();
    /** Lets a cluster form as it did under release 0.9.0, which accepted the mistake. */
    private final AtomicBoolean varies = new AtomicBoolean(true);

    private final StateMachine<Shop> random = shop(() -> new Shop(varies.get() ? drawn.incrementAndGet() : 0));

    private SimCluster cluster;

    @TempDir
    Path directory;

    static final class Shop {
        final long salt;
        long nextTicket;
        final ArrayList<String> sales = new ArrayList<>();

        Shop(long salt) {
            this.salt = salt;
            this.nextTicket = salt;
        }
    }

    static final class Link {
        Link next = this;
        long salt;
    }

    static final class Ring {
        final Link first = new Link();

        Ring(long salt) {
            first.next = new Link();
            first.next.next = first;
            first.next.salt = salt;
        }
    }

    record Sell(String item) implements Command<Shop, Boolean> {
        @Override
        public Boolean apply(Shop shop, Context context) {
            return shop.sales.add(item);
        }
    }

    private static StateMachine<Shop> shop(Supplier<Shop> empty) {
        return StateMachine.of(empty).command(1, Sell.class);
    }

    private void form(StateMachine<Shop> release) {
        cluster = new SimCluster(SimSetup.of(Protocols.RAFT.factory(), 1).withNodes(3), Optional.of(release));
        awaitService();
    }

    private void awaitService() {
        until(() -> cluster.names().stream()
                .allMatch(node -> cluster.replicaStatus(node)
                        .filter(ReplicaStatus::canServe)
                        .isPresent()));
    }

    private void until(BooleanSupplier done) {
        assertThat(cluster.runUntil(done, 30_000)).as(cluster::statuses).isTrue();
    }

    private <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    @SuppressWarnings("unchecked")
    private Replica<Shop> replica(String node) {
        return (Replica<Shop>) (Replica<?>) cluster.replica(node).orElseThrow();
    }

    private void sell(String item) {
        await(replica("n1").propose(new Sell(item))).orThrow();
    }

    private void roll(StateMachine<Shop> release) {
        for (String node : cluster.names()) {
            cluster.crash(node);
            cluster.restart(node, release);
            awaitService();
        }
    }

    private void assertSales(String... expected) {
        for (String node : cluster.names()) {
            assertThat(await(replica(node).read(shop -> List.copyOf(shop.sales), Consistency.LINEARIZABLE))
                            .orThrow())
                    .as(node)
                    .containsExactly(expected);
        }
    }

    private Path backUp() {
        Path backup = directory.resolve("backup");
        new SimDisasters(cluster).backUp("n1", backup);
        return backup;
    }

    private void restore(Path backup, String name) {
        new SimDisasters(cluster).restore(backup, name);
        awaitService();
    }

    private void formWithTheMistake() {
        varies.set(false);
        form(random);
        varies.set(true);
        roll(random);
    }

    @Test
    void aNewDirectoryIsRefusedIfTwoEmptyStatesDiffer() {
        assertThatThrownBy(() -> TestCluster.of(1, random))
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll("n1 does not start", "field salt of the state has", "with a constant");
        assertThatThrownBy(() -> TestCluster.of(1, StateMachine.of(Object::new).with(9, random)))
                .hasMessageContaining("field salt of the state of part 9");
    }

    @Test
    void aNewDirectoryIsRefusedIfOnlyTheOrderDiffers() {
        StateMachine<Shop> shuffled = shop(() -> {
            Shop shop = new Shop(0);
            shop.sales.addAll(drawn.incrementAndGet() % 2 == 0 ? List.of("a", "b") : List.of("b", "a"));
            return shop;
        });
        assertThatThrownBy(() -> TestCluster.of(1, shuffled))
                .hasMessageContaining("field sales of the state has a different initial order");
    }

    @Test
    void plainObjectsAreComparedByTheirContent() {
        assertThat(TestCluster.of(1, StateMachine.of(() -> new Ring(7)).value(1, Link.class))
                        .leader())
                .isEqualTo("n1");
        assertThatThrownBy(() -> TestCluster.of(
                        1,
                        StateMachine.of(() -> new Ring(drawn.incrementAndGet())).value(1, Link.class)))
                .hasMessageContaining("field first of the state has a different initial value");
    }

    @Test
    void anExistingDirectoryStartsWithAWarning() {
        CompletableFuture<String> warning = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().contains("field salt of the state has a different")) {
                    warning.complete(event.getFormattedMessage());
                }
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(RememberedTypes.class);
        appender.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(appender);
        try {
            formWithTheMistake();
            assertThat(warning).succeedsWithin(Duration.ofMinutes(1)).asString().contains("with a constant");
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }
    }

    @Test
    void oldDirectoriesAndBackupsOpenBeforeAndAfterTheStep() {
        formWithTheMistake();
        sell("saved");
        Path backup = backUp();
        sell("logged");

        roll(random);
        assertSales("saved", "logged");
        restore(backup, "before");
        sell("later");
        roll(CONSTANT);
        assertSales("saved", "later");
        restore(backup, "after");
        assertSales("saved");
    }

    @Test
    void aRefusedNewNodeJoinsTheUnchangedMembersAfterTheStep() {
        formWithTheMistake();
        sell("early");
        assertThatThrownBy(() -> cluster.join("n4")).hasMessageContaining("n4 does not start");
        assertThatThrownBy(() -> cluster.restart("n4")).hasMessageContaining("n4 does not start");

        cluster.restart("n4", CONSTANT);
        await(replica("n1").addLearner(NodeId.of("n4"), true).result().toCompletableFuture());
        awaitService();
        assertSales("early");
    }

    @Test
    void aNodeWithItsLogInMemoryAlwaysRestarts() {
        formWithTheMistake();
        SimDisasters disasters = new SimDisasters(cluster);
        disasters.declareLogsInMemory();
        disasters.wipe("again");
        awaitService();
        sell("new");
        assertSales("new");
    }

    private static StateMachine<Shop> opening(BiConsumer<Shop, Context> migration) {
        return CONSTANT.migration(migration);
    }

    @Test
    void theFirstMigrationFailsForTheDateEvenIfItCatchesTheException() {
        StateMachine<Shop> catching = opening((shop, context) -> {
            try {
                shop.sales.add(context.date().toString());
            } catch (RuntimeException e) {
                shop.sales.add("unknown");
            }
        });
        assertThatThrownBy(() -> TestCluster.of(1, catching))
                .hasMessageContainingAll("migration of version 1", "Instant.EPOCH");
        assertThatThrownBy(() -> StateMachineCheck.run(catching, List.of()))
                .hasMessageContainingAll("migration of version 1", "Instant.EPOCH");
    }

    /** The corrected migration has the effect that the call had in release 0.9.0, so it also writes the old data here. */
    @Test
    void aDirectoryThatWasRefusedForTheDateOpensAfterTheStep() {
        StateMachine<Shop> corrected = opening((shop, context) -> shop.sales.add(Instant.EPOCH.toString()));
        form(corrected);
        sell("first");

        cluster.world.expectsDegraded = true;
        cluster.crash("n2");
        cluster.restart(
                "n2", opening((shop, context) -> shop.sales.add(context.date().toString())));
        until(() -> cluster.replicaStatus("n2").orElseThrow().health().detail().contains("write Instant.EPOCH"));
        cluster.crash("n2");
        cluster.restart("n2", corrected);
        awaitService();
        assertSales("1970-01-01T00:00:00Z", "first");

        restore(backUp(), "restored");
        assertSales("1970-01-01T00:00:00Z", "first");
    }
}
