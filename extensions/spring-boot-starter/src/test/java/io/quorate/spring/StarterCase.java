package io.quorate.spring;

import static org.awaitility.Awaitility.await;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/** Runs applications whose cluster has one node. */
abstract class StarterCase {
    static final StateMachine<Counter> MACHINE = StateMachine.of(Counter::new).command(1, Add.class);

    @TempDir
    Path directory;

    static final class Counter {
        long sum;
    }

    record Add(long amount) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return counter.sum += amount;
        }
    }

    static class Machine {
        @Bean
        StateMachine<Counter> machine() {
            return MACHINE;
        }
    }

    /** Returns an application with settings, but without the starter. */
    ApplicationContextRunner withoutStarter() {
        return new ApplicationContextRunner()
                .withPropertyValues(
                        "quorate.cluster=counter",
                        "quorate.node=n1",
                        "quorate.protocol=raft",
                        "quorate.members.n1=" + FreePorts.address(),
                        "quorate.protocol-raft.election-timeout=50ms",
                        "quorate.protocol-raft.heartbeat-interval=10ms",
                        "quorate.storage-file.directory=" + directory.resolve("n1"));
    }

    /** Returns an application with the auto-configurations that the jars of Quorate list. */
    ApplicationContextRunner withAllLibraries() {
        return withoutStarter().withConfiguration(listedConfigurations());
    }

    static AutoConfigurations listedConfigurations() {
        Class<?>[] listed = ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> name.startsWith("io.quorate."))
                .map(name -> ClassUtils.resolveClassName(name, null))
                .toArray(Class<?>[]::new);
        return AutoConfigurations.of(listed);
    }

    ApplicationContextRunner withStarter() {
        return withAllLibraries().withClassLoader(new FilteredClassLoader(Coordination.class, LockProvider.class));
    }

    /** Returns environment variables, each given as NAME=VALUE. */
    static SystemEnvironmentPropertySource variables(String... assignments) {
        Map<String, Object> variables = new LinkedHashMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            variables.put(parts[0], parts[1]);
        }
        return new SystemEnvironmentPropertySource("test-systemEnvironment", variables);
    }

    /** Returns properties whose names cannot be listed, like those of a secret store. */
    static PropertySource<Object> unlisted(String... assignments) {
        Map<String, Object> values = variables(assignments).getSource();
        return new PropertySource<>("secret store") {
            @Override
            public Object getProperty(String name) {
                return values.get(name);
            }
        };
    }

    /** Returns the variables that Kubernetes sets for a Service, by the beginning of their names. */
    static String[] service(String name) {
        return new String[] {
            name + "_PORT=tcp://10.96.0.7:7400",
            name + "_PORT_7400_TCP=tcp://10.96.0.7:7400",
            name + "_PORT_7400_TCP_ADDR=10.96.0.7",
            name + "_PORT_7400_TCP_PORT=7400",
            name + "_PORT_7400_TCP_PROTO=tcp",
            name + "_SERVICE_HOST=10.96.0.7",
            name + "_SERVICE_PORT=7400",
            name + "_SERVICE_PORT_PEER_TLS=7400"
        };
    }

    static void awaitService(Replica<?> replica) {
        await().pollInterval(Duration.ofMillis(5)).until(() -> replica.status().canServe());
    }

    static String report(Throwable failure) {
        return new StartFailureAnalyzer().analyze(failure).getDescription();
    }
}
