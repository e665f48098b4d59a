package io.quorate.spring;

import io.quorate.coordination.Coordination;
import io.quorate.coordination.QuorateLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Lets ShedLock keep its locks in the cluster, unless the application has another provider. */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@ConditionalOnClass({Coordination.class, LockProvider.class})
@ConditionalOnBean(Coordination.class)
@ConditionalOnMissingBean(LockProvider.class)
public final class SchedulerLockAutoConfiguration {
    SchedulerLockAutoConfiguration() {}

    /** Is not lazy, so that a missing part stops the start, and not each scheduled task. */
    @Bean
    @Lazy(false)
    LockProvider quorateLockProvider(Coordination coordination) {
        return new QuorateLockProvider(coordination);
    }

    /** Without this, ShedLock silently ignores its annotation, and each node runs the task. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(EnableSchedulerLock.class)
    @ConditionalOnMissingBean(annotation = EnableSchedulerLock.class)
    @EnableSchedulerLock(defaultLockAtMostFor = "10m")
    static class Annotations {}
}
