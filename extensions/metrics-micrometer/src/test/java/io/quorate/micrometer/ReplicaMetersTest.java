package io.quorate.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.DurationHistogram;
import io.quorate.api.Metric;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.TestCluster;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the metrics as Prometheus gets them from an application with Micrometer. */
class ReplicaMetersTest {
    private static final StateMachine<Sum> MACHINE =
            StateMachine.of(Sum::new).command(1, Add.class).event(Add.class, 64 << 10);

    static final class Sum {
        private long sum;
    }

    record Add(long amount) implements Command<Sum, Long> {
        @Override
        public Long apply(Sum state, Context context) {
            context.emit(this);
            return state.sum += amount;
        }
    }

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final TestCluster<Sum> cluster = TestCluster.of(3, MACHINE);
    private final Replica<Sum> replica = cluster.replica("n1");

    private List<String> scrape() {
        return registry.scrape().lines().toList();
    }

    @Test
    void namesTypesAndTextsAreThoseOfTheReplica() {
        new ReplicaMeters(replica).bindTo(registry);
        List<String> lines = scrape();
        for (Metric metric : Metric.values()) {
            String type = metric.kind().name().toLowerCase(Locale.ROOT);
            assertThat(lines)
                    .contains(
                            "# HELP " + metric.fullName() + " " + metric.help(),
                            "# TYPE " + metric.fullName() + " " + type);
        }
    }

    @Test
    void aCounterThatIsMissingAtTheStartAppearsLater() {
        TestCluster<Sum> failing = TestCluster.of(
                3,
                StateMachine.of(Sum::new).failingAlone().command(1, Add.class).event(Add.class, 64 << 10));
        failing.replica("n1").propose(new Add(1)).join().orThrow();
        failing.isolate("n1");
        failing.restart("n1");
        new ReplicaMeters(failing.replica("n1")).bindTo(registry);
        assertThat(scrape()).contains("quorate_commands_thrown_total NaN");
        failing.heal();
        failing.replica("n1").propose(new Add(1)).join().orThrow();
        assertThat(scrape()).contains("quorate_commands_thrown_total 0.0");
    }

    @Test
    void aClassShowsTheAgeOfAnEventThatIsEmittedAfterTheBinding() {
        new ReplicaMeters(replica).bindTo(registry);
        String age = "quorate_oldest_event_age_seconds{class=\"" + Add.class.getName() + "\"} ";
        assertThat(scrape()).contains(age + "0.0", "quorate_event_losses_total 0.0");
        replica.propose(new Add(1)).join().orThrow();
        cluster.advance(Duration.ofSeconds(3));
        replica.propose(new Add(2)).join().orThrow();
        assertThat(scrape()).contains(age + "3.0");
    }

    @Test
    void aSnapshotShowsItsPause() {
        new ReplicaMeters(replica).bindTo(registry);
        replica.propose(new Add(1)).join().orThrow();
        assertThat(scrape()).contains("quorate_snapshot_pause_seconds 0.0");
        replica.snapshot().join();
        assertThat(registry.get("quorate.snapshot.pause").gauge().value()).isPositive();
    }

    @Test
    void durationsAreHistograms() {
        new ReplicaMeters(replica).bindTo(registry);
        replica.propose(new Add(1)).join().orThrow();
        replica.propose(new Add(2)).join().orThrow();
        assertThat(scrape())
                .contains(
                        "quorate_commit_duration_seconds_bucket{le=\"+Inf\"} 2",
                        "quorate_commit_duration_seconds_bucket{le=\"1.0E-4\"} 0",
                        "quorate_commit_duration_seconds_count 2",
                        "quorate_proposals_applied_total 2.0");
    }

    @Test
    void labelsAndTagsDistinguishTheValues() {
        new ReplicaMeters(replica, Tag.of("cluster", "sums")).bindTo(registry);
        assertThat(scrape())
                .contains(
                        "quorate_has_leader{cluster=\"sums\"} 1.0",
                        "quorate_peer_reachable{cluster=\"sums\",peer=\"n2\"} 1.0",
                        "quorate_proposals_failed_total{cluster=\"sums\",outcome=\"dropped\"} 0.0");
    }

    /** {@code tools/scripts/applications} runs Spring Boot itself. */
    @Test
    void theClassForSpringBootBindsEachReplica() {
        assertThat(Path.of(
                        "src/main/resources/META-INF/spring",
                        "org.springframework.boot.autoconfigure.AutoConfiguration.imports"))
                .hasContent(ReplicaBeanMeters.class.getName());
        new ReplicaBeanMeters(Map.of("orders", replica, "locks", cluster.replica("n2"))).bindTo(registry);
        replica.propose(new Add(1)).join().orThrow();
        assertThat(scrape())
                .contains(
                        "quorate_proposals_applied_total{name=\"orders\"} 1.0",
                        "quorate_proposals_applied_total{name=\"locks\"} 0.0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewBindingReplacesThatOfAClosedReplica(boolean isComposite) {
        MeterRegistry bound = isComposite ? new CompositeMeterRegistry().add(registry) : registry;
        bound.config().commonTags("app", "a");
        new ReplicaBeanMeters(Map.of("own", replica, "other", cluster.replica("n2"))).bindTo(bound);
        replica.propose(new Add(1)).join().orThrow();
        cluster.restart("n1");
        assertThat(scrape()).contains("quorate_proposals_applied_total{app=\"a\",name=\"own\"} 1.0");

        new ReplicaBeanMeters(Map.of("own", cluster.replica("n1"))).bindTo(bound);
        cluster.replica("n1").propose(new Add(2)).join().orThrow();
        cluster.replica("n1").propose(new Add(3)).join().orThrow();

        assertThat(scrape())
                .contains(
                        "quorate_proposals_applied_total{app=\"a\",name=\"own\"} 2.0",
                        "quorate_commit_duration_seconds_count{app=\"a\",name=\"own\"} 2",
                        "quorate_has_leader{app=\"a\",name=\"own\"} 1.0",
                        "quorate_has_leader{app=\"a\",name=\"other\"} 1.0");
    }

    @Test
    void aReplacedBindingLeavesNoPeersBehindAndAddsNone() {
        new ReplicaMeters(replica).bindTo(registry);
        new ReplicaMeters(cluster.replica("n2")).bindTo(registry);
        cluster.restart("n1");

        assertThat(registry.get("quorate.peer.reachable").gauges())
                .map(gauge -> gauge.getId().getTag("peer"))
                .containsExactlyInAnyOrder("n1", "n3");
    }

    @Test
    void aCommandNeedsNoMemoryInMicrometer() {
        new ReplicaMeters(replica).bindTo(registry);
        DurationHistogram times = replica.metrics().histogram(Metric.COMMIT_DURATION);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        times.record(1);
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 100_000; i++) {
            times.record(i * 1_000L);
        }
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100_000);
    }
}
