package io.quorate.spring;

import io.quorate.api.Client;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Adds the health indicator {@code quorate}. All replicas take part in the readiness and liveness probes, and remote clients
 * in the readiness probe. A remote client is only not alive if it finds nothing but another cluster.
 */
@AutoConfiguration(
        after = {ReplicaAutoConfiguration.class, ClientAutoConfiguration.class},
        before = ApplicationAvailabilityAutoConfiguration.class,
        beforeName = "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityProbesAutoConfiguration")
@ConditionalOnBean(Client.class)
@Conditional(ReplicaHealthAutoConfiguration.IsEnabled.class)
@PropertySource("classpath:io/quorate/spring/probes.properties")
public final class ReplicaHealthAutoConfiguration {
    private static final String INDICATOR = "quorateHealthIndicator";
    private static final String BOOT_3 = "org.springframework.boot.actuate.health.HealthIndicator";
    private static final String BOOT_4 = "org.springframework.boot.health.contributor.HealthIndicator";

    ReplicaHealthAutoConfiguration() {}

    /** Spring Boot's annotation for this purpose has another package in each major version. */
    static final class IsEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            Boolean own = environment.getProperty("management.health.quorate.enabled", Boolean.class);
            return own != null
                    ? own
                    : environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
        }
    }

    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    ReplicaAvailability applicationAvailability(Map<String, Client<?>> clients) {
        return new ReplicaAvailability(() -> ReplicaHealth.of(clients));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = BOOT_3)
    @ConditionalOnMissingClass(BOOT_4)
    @ConditionalOnMissingBean(name = INDICATOR)
    static class Boot3 {
        @Bean(INDICATOR)
        org.springframework.boot.actuate.health.HealthIndicator indicator(Map<String, Client<?>> clients) {
            return () -> {
                ReplicaHealth health = ReplicaHealth.of(clients);
                return org.springframework.boot.actuate.health.Health.status(health.code())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = BOOT_4)
    @ConditionalOnMissingBean(name = INDICATOR)
    static class Boot4 {
        @Bean(INDICATOR)
        HealthIndicator indicator(Map<String, Client<?>> clients) {
            return () -> {
                ReplicaHealth health = ReplicaHealth.of(clients);
                return Health.status(health.code())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
