package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Replica;
import io.quorate.coordination.Coordination;
import io.quorate.testkit.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

@Tag("slow")
class ReplicaHealthTest extends StarterCase {
    private final TestCluster<Counter> cluster = TestCluster.of(3, MACHINE);
    private final Replica<Counter> replica = cluster.replica("n1");

    private ApplicationContextRunner application() {
        replica.propose(new Add(1)).join().orThrow();
        return withStarter()
                .withConfiguration(AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class))
                .withBean("counter", Replica.class, () -> replica, bean -> bean.setDestroyMethodName(""));
    }

    private static void becomeReady(ApplicationContext context) {
        AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
    }

    private static String probes(ApplicationContext context) {
        ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
        return availability.getLivenessState() + " " + availability.getReadinessState();
    }

    private static String health(ApplicationContext context) {
        return probes(context) + " " + context.getBean(HealthIndicator.class).health();
    }

    private void loseQuorum() {
        cluster.isolate("n1");
        replica.read(counter -> counter.sum).join(); // Lets the time pass until the deadline.
    }

    @Test
    void aLostQuorumEndsReadinessButOnlyAStoppedReplicaEndsLiveness() {
        application().run(context -> {
            becomeReady(context);
            assertThat(health(context)).startsWith("CORRECT ACCEPTING_TRAFFIC UP {counter={node=n1, state=serving");

            loseQuorum();
            assertThat(health(context))
                    .startsWith("CORRECT REFUSING_TRAFFIC OUT_OF_SERVICE")
                    .contains("state=no-quorum, role=")
                    .doesNotContain("reason");

            cluster.heal();
            assertThat(health(context)).startsWith("CORRECT ACCEPTING_TRAFFIC UP");

            replica.close();
            assertThat(health(context)).startsWith("BROKEN REFUSING_TRAFFIC DOWN");
        });
    }

    @Test
    void aServingReplicaDoesNotOverruleTheApplication() {
        application().run(context -> {
            becomeReady(context);
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);

            assertThat(health(context)).startsWith("CORRECT REFUSING_TRAFFIC UP");
        });
    }

    @Test
    void springBoot3HasItsOwnIndicator() {
        application()
                .withClassLoader(new FilteredClassLoader(HealthIndicator.class, Coordination.class))
                .run(context -> assertThat(
                                context.getBean(org.springframework.boot.actuate.health.HealthIndicator.class)
                                        .health())
                        .asString()
                        .startsWith("UP {counter={node=n1, state=serving"));
    }

    @ParameterizedTest
    @CsvSource({"off,,false", "no,,false", "0,,false", "off,on,true", "yes,off,false", "on,,true", "off,'',false"})
    void theSwitchesTakeEverySpellingOfSpring(String defaults, String own, boolean enabled) {
        application()
                .withPropertyValues("management.health.defaults.enabled=" + defaults)
                .withPropertyValues(own == null ? "other=1" : "management.health.quorate.enabled=" + own)
                .run(context -> assertThat(context.getBeansOfType(HealthIndicator.class))
                        .hasSize(enabled ? 1 : 0));
    }

    @Test
    void oneSettingKeepsTheReplicaOutOfHealthAndProbes() {
        application()
                .withPropertyValues("management.health.quorate.enabled=false")
                .run(context -> {
                    becomeReady(context);
                    loseQuorum();

                    assertThat(context).doesNotHaveBean(HealthIndicator.class);
                    assertThat(probes(context)).isEqualTo("CORRECT ACCEPTING_TRAFFIC");
                });
    }
}
