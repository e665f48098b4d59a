package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.QuorateLockProvider;
import io.quorate.testkit.FreePorts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

@Tag("slow")
class SchedulerLockTest extends StarterCase {
    static class Report {
        @SchedulerLock(name = "report")
        public void write(Runnable work) {
            work.run();
        }
    }

    static class MachineWithPart {
        @Bean
        StateMachine<Counter> machine() {
            return MACHINE.with(100, Coordination.MACHINE);
        }
    }

    @EnableSchedulerLock(defaultLockAtMostFor = "7s")
    static class OwnDefaults {}

    static Optional<SimpleLock> lock(ApplicationContext context) {
        return context.getBean(LockProvider.class)
                .lock(new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(1), Duration.ZERO));
    }

    private static void assertLocks(ApplicationContext context) {
        List<String> runs = new ArrayList<>();
        Report report = context.getBean(Report.class);
        SimpleLock other = lock(context).orElseThrow();
        report.write(() -> runs.add("while another has the lock"));
        other.unlock();
        report.write(() -> runs.add("afterwards"));
        assertThat(runs).containsExactly("afterwards");
    }

    private static Duration lockAtMostFor(ApplicationContext context) throws NoSuchMethodException {
        return context.getBean(ExtendedLockConfigurationExtractor.class)
                .getLockConfiguration(new Report(), Report.class.getMethod("write", Runnable.class), new Object[1])
                .orElseThrow()
                .getLockAtMostFor();
    }

    @Test
    void theAnnotationNeedsNoStateMachine() {
        withAllLibraries().withBean(Report.class).run(context -> {
            assertLocks(context);
            assertThat(lockAtMostFor(context)).isEqualTo(Duration.ofMinutes(10));
        });
    }

    record NeedsItsState(Replica<Counter> replica) {}

    @Test
    void theReplicaForLocksDoesNotStandInForAForgottenMachine() {
        withAllLibraries()
                .withUserConfiguration(NeedsItsState.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("No qualifying bean"));
    }

    @Test
    void theAnnotationSharesTheReplicaAndKeepsTheDefaultsOfTheApplication() {
        withAllLibraries()
                .withUserConfiguration(MachineWithPart.class, OwnDefaults.class, Report.class)
                .run(context -> {
                    assertLocks(context);
                    assertThat(context).hasSingleBean(Replica.class);
                    assertThat(lockAtMostFor(context)).isEqualTo(Duration.ofSeconds(7));
                });
    }

    @Test
    void aMachineWithoutThePartStopsTheStart() {
        withAllLibraries()
                .withUserConfiguration(Machine.class)
                .run(context -> assertThat(report(context.getStartupFailure()))
                        .contains("Append .with(100, Coordination.MACHINE)"));
    }

    @Test
    void thePartIsNotNeededWithAnotherProviderOrWithoutShedLock() {
        var application = withAllLibraries().withUserConfiguration(Machine.class);
        application
                .withBean(LockProvider.class, () -> configuration -> Optional.empty())
                .run(context -> assertThat(context)
                        .hasSingleBean(LockProvider.class)
                        .doesNotHaveBean(ExtendedLockConfigurationExtractor.class));
        application
                .withClassLoader(new FilteredClassLoader(LockProvider.class))
                .run(context -> assertThat(context).hasSingleBean(Replica.class));
    }

    @Test
    void aCoordinationOfTheApplicationGetsNoSecondReplica() {
        withAllLibraries()
                .withBean(
                        Coordination.class,
                        () -> Coordination.start("n1", Map.of("n1", FreePorts.address()), directory.resolve("own")))
                .run(context ->
                        assertThat(context).doesNotHaveBean(Replica.class).hasSingleBean(QuorateLockProvider.class));
    }

    /** Spring closes beans in the reverse order of their creation, and the scheduler is the oldest one here. */
    @Test
    void aTaskCanUseTheClusterWhileItsSchedulerWaitsForIt() {
        CompletableFuture<Void> closing = new CompletableFuture<>();
        List<CompletableFuture<Void>> task = new ArrayList<>();
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler() {
            @Override
            public void destroy() {
                closing.complete(null);
                super.destroy();
            }
        };
        scheduler.setWaitForTasksToCompleteOnShutdown(true);
        scheduler.setAwaitTerminationSeconds(30);

        withAllLibraries()
                .withBean(ThreadPoolTaskScheduler.class, () -> scheduler)
                .run(context -> {
                    SimpleLock lock = lock(context).orElseThrow();
                    task.add(scheduler.submitCompletable(() -> {
                        closing.join();
                        lock.unlock();
                    }));
                });

        assertThat(task.get(0)).isCompleted();
    }
}
