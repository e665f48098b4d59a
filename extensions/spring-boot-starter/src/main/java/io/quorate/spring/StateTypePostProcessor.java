package io.quorate.spring;

import io.quorate.api.StateMachine;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/**
 * Declares a bean as {@code Replica<Counter>} if the state machine is a {@code StateMachine<Counter>}. Spring would inject
 * a {@code Replica<?>} for any state, and the mistake would show only at the first call.
 *
 * @param bean the name of the bean
 * @param type its type, whose only parameter is the state
 */
record StateTypePostProcessor(String bean, Class<?> type) implements BeanFactoryPostProcessor {
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        List<BeanDefinition> machines = Stream.of(beans.getBeanNamesForType(StateMachine.class, true, false))
                .filter(beans::containsBeanDefinition)
                .map(beans::getMergedBeanDefinition)
                .toList();
        machines.stream()
                .filter(machine -> machines.size() == 1 || machine.isPrimary())
                .map(machine -> machine.getResolvableType().as(StateMachine.class))
                .filter(machine -> machine.hasGenerics() && !machine.hasUnresolvableGenerics())
                .findFirst()
                .ifPresent(machine -> ((RootBeanDefinition) beans.getBeanDefinition(bean))
                        .setTargetType(ResolvableType.forClassWithGenerics(type, machine.getGeneric())));
    }
}
