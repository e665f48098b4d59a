package io.quorate.spring;

import com.google.inject.Binder;
import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.internal.config.Overrides;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.spi.plugin.Plugin;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

/**
 * Passes beans to a {@link QuorateBuilder}, as {@link io.quorate.QuorateModule} does with the bindings of Guice: plugins,
 * parts, decorators, and the objects that plugins inject. Spring creates them before the replica, and so closes them after it.
 */
record BeanPlugins(ConfigurableListableBeanFactory beans) {
    /** Guice refuses to bind its own types. Those of Spring are many, and each binding slows the start. */
    private static final List<String> NOT_OFFERED =
            List.of("com.google.inject.", "java.util.logging.", "java.lang.", "org.springframework.");

    ReplicaBuilder builder() {
        QuorateBuilder builder = has(QuorateBuilder.class)
                ? beans.getBean(QuorateBuilder.class)
                : Quorate.builder().classLoader(beans.getBeanClassLoader());
        builder = builder.with(
                this.<Plugin>all(ResolvableType.forClass(Plugin.class)).toArray(Plugin[]::new));
        for (Class<?> part : Overrides.PARTS) {
            builder = withPart(builder, part);
        }
        Set<Class<?>> offered = offeredTypes();
        return builder.internal().offer(binder -> offered.forEach(type -> offer(binder, type)));
    }

    private <T> QuorateBuilder withPart(QuorateBuilder plain, Class<T> part) {
        QuorateBuilder builder = has(part) ? plain.replace(part, () -> beans.getBean(part)) : plain;
        List<UnaryOperator<T>> decorators = all(ResolvableType.forClassWithGenerics(UnaryOperator.class, part));
        for (UnaryOperator<T> decorator : decorators) {
            builder = builder.decorate(part, decorator);
        }
        return builder;
    }

    /** A bean is looked up only if a plugin injects it. */
    private <T> void offer(Binder binder, Class<T> type) {
        binder.bind(type).toProvider(() -> beans.getBean(type));
    }

    private Set<Class<?>> offeredTypes() {
        Set<Class<?>> types = new LinkedHashSet<>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            addWithSupertypes(beans.getType(name, false), types);
        }
        types.removeIf(type -> type.isPrimitive()
                || type.getTypeParameters().length > 0
                || Overrides.PARTS.contains(type)
                || NOT_OFFERED.stream().anyMatch(type.getName()::startsWith));
        return types;
    }

    private static void addWithSupertypes(Class<?> type, Set<Class<?>> types) {
        if (type != null && types.add(type)) {
            addWithSupertypes(type.getSuperclass(), types);
            Stream.of(type.getInterfaces()).forEach(inherited -> addWithSupertypes(inherited, types));
        }
    }

    private boolean has(Class<?> type) {
        return beans.getBeanNamesForType(type).length > 0;
    }

    private <T> List<T> all(ResolvableType type) {
        return beans.<T>getBeanProvider(type).orderedStream().toList();
    }
}
