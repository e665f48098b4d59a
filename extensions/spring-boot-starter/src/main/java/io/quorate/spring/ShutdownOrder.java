package io.quorate.spring;

import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.TaskExecutor;
import org.springframework.scheduling.TaskScheduler;

/**
 * Lets the beans of a type outlive Spring's schedulers and executors. Spring stops the web server before it closes any
 * bean. But a scheduler with {@code await-termination} waits for its tasks only when it is closed itself, and nothing tells
 * Spring that these tasks use the replica.
 */
final class ShutdownOrder implements BeanFactoryAware, SmartInitializingSingleton {
    private final Class<?> type;
    private ConfigurableListableBeanFactory beans;

    ShutdownOrder(Class<?> type) {
        this.type = type;
    }

    @Override
    public void setBeanFactory(BeanFactory factory) {
        beans = (ConfigurableListableBeanFactory) factory;
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (String used : names(type)) {
            names(TaskScheduler.class).forEach(scheduler -> beans.registerDependentBean(used, scheduler));
            names(TaskExecutor.class).forEach(executor -> beans.registerDependentBean(used, executor));
        }
    }

    private List<String> names(Class<?> wanted) {
        return List.of(beans.getBeanNamesForType(wanted, false, false));
    }
}
