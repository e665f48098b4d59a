package io.quorate.spring;

import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * Starts a replica with the settings {@code quorate.*}, unless the application defines its own or is a remote client.
 * The replica is never lazy, because the other nodes need its vote.
 */
@AutoConfiguration
public final class ReplicaAutoConfiguration {
    private static final String REPLICA = "quorateReplica";

    ReplicaAutoConfiguration() {}

    @Bean
    static ShutdownOrder quorateReplicaShutdownOrder() {
        return new ShutdownOrder(Replica.class);
    }

    private static <S> Replica<S> start(StateMachine<S> machine, ConfigurableApplicationContext context) {
        return new BeanPlugins(context.getBeanFactory())
                .builder()
                .start(EnvironmentSettings.read(context.getEnvironment(), context.getClassLoader()), machine);
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(RoleConditions.IsMember.class)
    @ConditionalOnBean(StateMachine.class)
    @ConditionalOnMissingBean(Replica.class)
    static class WithMachine {
        /** Among several machines, Spring would silently choose a bean with the name of the parameter. */
        @Bean(REPLICA)
        @Lazy(false)
        Replica<?> replica(StateMachine<?> onlyOrPrimaryMachine, ConfigurableApplicationContext context) {
            return start(onlyOrPrimaryMachine, context);
        }

        @Bean
        static StateTypePostProcessor quorateStateTypePostProcessor() {
            return new StateTypePostProcessor(REPLICA, Replica.class);
        }
    }

    /** The replica has the same log as that of {@code Coordination.start}. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(RoleConditions.IsMember.class)
    @ConditionalOnClass(Coordination.class)
    @ConditionalOnMissingBean({StateMachine.class, Replica.class, Coordination.class})
    static class CoordinationAlone {
        /** A wildcard would let Spring inject it as the replica of any state, if the application forgot its machine. */
        @Bean(REPLICA)
        @Lazy(false)
        @SuppressWarnings("unchecked") // No code outside of coordination can name its state.
        Replica<Void> replica(ConfigurableApplicationContext context) {
            return (Replica<Void>) start(Coordination.MACHINE, context);
        }
    }
}
