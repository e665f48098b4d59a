package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;

class ReplicaAutoConfigurationTest extends StarterCase {
    record Client(Replica<Counter> replica) {}

    record ClientOfOtherState(Replica<String> replica) {}

    /** The way without the starter, as the first release documents it. */
    static class OwnReplica {
        @Bean
        Replica<Counter> replica(Environment environment) {
            Map<String, Object> settings = Binder.get(environment)
                    .bind("quorate", Bindable.mapOf(String.class, Object.class))
                    .get();
            return Quorate.start(ConfigFactory.parseMap(Map.of("quorate", settings), "application.yaml"), MACHINE);
        }
    }

    private static void assertMetrics(ApplicationContext context, String bean) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        context.getBean(MeterBinder.class).bindTo(registry);
        assertThat(registry.get("quorate.is.leader").gauge().getId().getTag("name"))
                .isEqualTo(bean);
    }

    @Test
    void aStateMachineGivesAReplicaThatClosesWithTheApplication() {
        AtomicReference<Replica<Counter>> replica = new AtomicReference<>();
        withStarter().withUserConfiguration(Client.class, Machine.class).run(context -> {
            replica.set(context.getBean(Client.class).replica());
            assertThat(replica.get().propose(new Add(42)).join().orThrow()).isEqualTo(42);
            assertMetrics(context, "quorateReplica");
        });
        assertThat(replica.get().status().isAlive()).isFalse();
    }

    @Test
    void theReplicaIsNotInjectedForAnotherState() {
        withStarter()
                .withUserConfiguration(ClientOfOtherState.class, Machine.class)
                .run(context ->
                        assertThat(context).getFailure().hasRootCauseInstanceOf(NoSuchBeanDefinitionException.class));
    }

    @Test
    void theReplicaStartsInALazyApplication() {
        withStarter()
                .withUserConfiguration(Machine.class)
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .withPropertyValues("management.health.quorate.enabled=false")
                .run(context -> assertThat(directory.resolve("n1")).isNotEmptyDirectory());
    }

    @Test
    void withoutAStateMachineNothingStarts() {
        withStarter()
                .run(context ->
                        assertThat(context).doesNotHaveBean(Replica.class).doesNotHaveBean("quorateHealthIndicator"));
    }

    @Test
    void aReplicaOfTheApplicationIsTheOnlyOneAndGetsHealthAndMetrics() {
        withStarter()
                .withUserConfiguration(OwnReplica.class)
                .withBean(StateMachine.class, () -> MACHINE)
                .run(context -> {
                    assertThat(context).hasSingleBean(Replica.class).hasBean("quorateHealthIndicator");
                    assertMetrics(context, "replica");
                });
    }

    /** Spring's binder keeps either a value or the section with the same name, whichever it meets first. */
    @ParameterizedTest
    @CsvSource({"QUORATE, false", "QUORATE, true", "QUORATE_HEADLESS, true", "QUORATE_MEMBERS, false"})
    void kubernetesDoesNotStopAnApplicationWithoutTheStarter(String name, boolean reversed) {
        String[] service = service(name);
        if (reversed) {
            Collections.reverse(Arrays.asList(service));
        }
        withoutStarter()
                .withUserConfiguration(OwnReplica.class)
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(variables(service)))
                .run(context -> assertThat(context).hasSingleBean(Replica.class));
    }

    @Test
    void theReportOfAFailedStartNamesTheSetting() throws IOException {
        var application = withStarter().withUserConfiguration(Machine.class);
        application
                .withPropertyValues("quorate.forwardign=true")
                .run(context -> assertThat(report(context.getStartupFailure()))
                        .contains("did you mean 'forwarding'?", "\"quorate.forwardign\" from property source"));

        Files.createDirectory(directory.resolve("n1"));
        Files.createFile(directory.resolve("n1/holiday.jpg"));
        application.run(context -> assertThat(report(context.getStartupFailure()))
                .startsWith("Quorate cannot start. quorate.storage-file"));
    }

    @Test
    void springBootFindsTheAnalyzerWhichIgnoresOtherFailures() {
        FailureHandler skip = (type, name, failure) -> {};
        assertThat(SpringFactoriesLoader.forDefaultResourceLocation().load(FailureAnalyzer.class, skip))
                .filteredOn(StartFailureAnalyzer.class::isInstance)
                .singleElement()
                .satisfies(analyzer -> assertThat(analyzer.analyze(new IllegalStateException()))
                        .isNull());
    }
}
