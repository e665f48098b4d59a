package io.quorate.spring;

import com.typesafe.config.ConfigObject;
import io.quorate.api.Client;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Decides if the application is a member or a remote client. Spring shows the reasons when a bean is missing. */
final class RoleConditions {
    private RoleConditions() {}

    private abstract static class OnSettings extends SpringBootCondition implements ConfigurationCondition {
        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        static ConfigObject settings(ConditionContext context) {
            return EnvironmentSettings.unchecked(context.getEnvironment(), ClientSettings.DEFAULTS);
        }
    }

    static final class IsClient extends OnSettings {
        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return ClientSettings.arePresent(settings(context))
                    ? ConditionOutcome.match("quorate.client is set")
                    : ConditionOutcome.noMatch("quorate.client.addresses is not set");
        }
    }

    static final class IsMember extends OnSettings {
        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConfigObject settings = settings(context);
            if (ClientSettings.arePresent(settings)) {
                return ConditionOutcome.noMatch(
                        "quorate.client makes this application a client; inject Client instead of Replica");
            }
            // A member may also have a client of another cluster.
            boolean hasClient = context.getBeanFactory().getBeanNamesForType(Client.class, true, false).length > 0;
            return hasClient && settings.isEmpty()
                    ? ConditionOutcome.noMatch("the application has its own Client, and no settings below quorate")
                    : ConditionOutcome.match("quorate.client is not set");
        }
    }
}
