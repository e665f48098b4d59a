package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.coordination.Coordination;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

class JoinTest extends StarterCase {
    private static final String YAML = """
            quorate:
              cluster: counter
              node: n2
              address: ${own}
              join:
                - ${own}
                - ${first}
              autopilot:
                voters: 3
                replaceAfter: 1m
                zone: ${ZONE_OF_THIS_TEST:}
              storage-file.directory: ${data}
            """;

    private final String first = FreePorts.address();

    private Replica<Counter> startFirstMember() {
        Map<String, Object> settings = Map.of(
                "cluster",
                "counter",
                "node",
                "n1",
                "protocol",
                "raft",
                "members.n1",
                first,
                "autopilot.voters",
                3,
                "storage-file.directory",
                directory.resolve("n1").toString());
        return Quorate.start(ConfigFactory.parseMap(settings).atKey("quorate"), MACHINE);
    }

    @Test
    void anApplicationThatJoinsIsReadyOnlyAsAMember() throws IOException {
        PropertySource<?> yaml = new YamlPropertySourceLoader()
                .load("yaml", new ByteArrayResource(YAML.getBytes(StandardCharsets.UTF_8)))
                .get(0);
        new ApplicationContextRunner()
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(yaml))
                .withPropertyValues("own=" + FreePorts.address(), "first=" + first, "data=" + directory.resolve("n2"))
                .withClassLoader(new FilteredClassLoader(Coordination.class, LockProvider.class))
                .withConfiguration(listedConfigurations())
                .withConfiguration(AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class))
                .withUserConfiguration(Machine.class)
                .run(context -> {
                    AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
                    ApplicationAvailability probes = context.getBean(ApplicationAvailability.class);
                    Replica<?> replica = context.getBean(Replica.class);
                    assertThat(probes.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);

                    try (Replica<Counter> member = startFirstMember()) {
                        await().atMost(Duration.ofMinutes(1))
                                .pollInterval(Duration.ofMillis(5))
                                .until(() -> probes.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
                        assertThat(replica.status()
                                        .configuration()
                                        .orElseThrow()
                                        .members())
                                .map(Member::id)
                                .containsExactlyInAnyOrder(member.status().node(), NodeId.of("n2"));
                    }
                });
    }
}
