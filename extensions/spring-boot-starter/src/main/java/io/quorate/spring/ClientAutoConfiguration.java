package io.quorate.spring;

import io.quorate.api.Client;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.spi.plugin.Dialer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Opens a remote client with the settings {@code quorate.client.*}, unless the application defines its own. The client
 * connects in the background. It is never lazy, so that wrong settings stop the start. A {@link Dialer} bean with the name
 * {@code quorateClientDialer} connects it to nodes with another transport than {@code tcp}.
 */
@AutoConfiguration
public final class ClientAutoConfiguration {
    /** An application may have other dialers, for its administrators. */
    private static final String DIALER = "quorateClientDialer";

    private static final String CLIENT = "quorateClient";

    ClientAutoConfiguration() {}

    @Bean
    static ShutdownOrder quorateClientShutdownOrder() {
        return new ShutdownOrder(Client.class);
    }

    private static Clients clients(Environment environment, ObjectProvider<Dialer> dialers) {
        Clients clients = ClientSettings.read(environment);
        Dialer dialer = dialers.getIfAvailable();
        return dialer == null ? clients : clients.dialer(dialer);
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(RoleConditions.IsClient.class)
    @ConditionalOnBean(StateMachine.class)
    @ConditionalOnMissingBean(Client.class)
    static class WithMachine {
        /** Among several machines, Spring would silently choose a bean with the name of the parameter. */
        @Bean(CLIENT)
        @Lazy(false)
        Client<?> client(
                StateMachine<?> onlyOrPrimaryMachine,
                Environment environment,
                @Qualifier(DIALER) ObjectProvider<Dialer> dialers) {
            return clients(environment, dialers).open(onlyOrPrimaryMachine);
        }

        @Bean
        static StateTypePostProcessor quorateClientStateTypePostProcessor() {
            return new StateTypePostProcessor(CLIENT, Client.class);
        }
    }

    /** The client of a cluster that holds only coordination state. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(RoleConditions.IsClient.class)
    @ConditionalOnClass(Coordination.class)
    @ConditionalOnMissingBean({StateMachine.class, Client.class, Coordination.class})
    static class CoordinationAlone {
        /** A wildcard would let Spring inject it as the client of any state, if the application forgot its machine. */
        @Bean(CLIENT)
        @Lazy(false)
        @SuppressWarnings("unchecked") // No code outside of coordination can name its state.
        Client<Void> client(Environment environment, @Qualifier(DIALER) ObjectProvider<Dialer> dialers) {
            return (Client<Void>) clients(environment, dialers).open(Coordination.MACHINE);
        }
    }
}
