package io.quorate.spring;

import io.quorate.api.Client;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.api.Replica;
import io.quorate.coordination.Coordination;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Offers a {@link Coordination} on the replica of the application, or else on its remote client. */
@AutoConfiguration(after = {ReplicaAutoConfiguration.class, ClientAutoConfiguration.class})
@ConditionalOnClass(Coordination.class)
public final class CoordinationAutoConfiguration {
    CoordinationAutoConfiguration() {}

    @Bean
    static ShutdownOrder quorateCoordinationShutdownOrder() {
        return new ShutdownOrder(Coordination.class);
    }

    /** Is lazy, so that only an application that uses it needs the part. */
    @Bean
    @Lazy
    @ConditionalOnBean(Replica.class)
    @ConditionalOnMissingBean
    Coordination quorateCoordination(Replica<?> replica) {
        return on(replica);
    }

    @Bean
    @Lazy
    @ConditionalOnBean(Client.class)
    @ConditionalOnMissingBean({Coordination.class, Replica.class})
    Coordination quorateClientCoordination(Client<?> client) {
        return on(client);
    }

    private static Coordination on(Client<?> client) {
        try {
            return Coordination.of(client);
        } catch (IllegalArgumentException e) {
            String text = "the state machine has no part for locks, which Coordination and @SchedulerLock need."
                    + " Append .with(100, Coordination.MACHINE) to it, with a number that it does not use yet."
                    + " If the cluster has run without the part, raise the version before that, as in"
                    + " .version(2).with(100, Coordination.MACHINE)";
            throw new ConfigurationException(List.of(new Problem("", text, Optional.empty())));
        }
    }
}
