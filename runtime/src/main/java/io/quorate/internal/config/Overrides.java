package io.quorate.internal.config;

import com.google.inject.Binding;
import com.google.inject.Module;
import com.google.inject.spi.Elements;
import com.google.inject.util.Modules;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.LogStorage;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What an application adds to the plugins that a file chooses. Immutable.
 *
 * @param objects binds the objects that plugins can inject
 * @param replacements for a type of {@link #PARTS}, a module that binds it instead of the chosen plugin
 * @param decorators for such a type, a function that wraps its objects
 */
public record Overrides(
        Module objects, Map<Class<?>, Module> replacements, Map<Class<?>, UnaryOperator<Object>> decorators) {
    /** The types that plugins create. */
    public static final List<Class<?>> PARTS = List.of(
            LogStorage.class,
            Transport.class,
            ProtocolFactory.class,
            ElectionFactory.class,
            ReconfigurationPolicy.class);

    static final Overrides NONE = new Overrides(Modules.EMPTY_MODULE, Map.of(), Map.of());

    /** Adds objects. They replace earlier ones with the same key. */
    Overrides offering(Module more) {
        return new Overrides(Modules.override(objects).with(more), replacements, decorators);
    }

    /** True if the application offers an object of a class, which may be missing from the class path. */
    boolean offers(String className) {
        return Elements.getElements(objects).stream()
                .anyMatch(element -> element instanceof Binding<?> binding
                        && binding.getKey().getTypeLiteral().toString().equals(className));
    }

    Overrides replacing(Class<?> part, Module module) {
        Map<Class<?>, Module> all = new HashMap<>(replacements);
        all.put(checked(part), module);
        return new Overrides(objects, all, decorators);
    }

    /** Adds a decorator around the earlier ones. */
    <T> Overrides decorating(Class<T> part, UnaryOperator<T> around) {
        Map<Class<?>, UnaryOperator<Object>> all = new HashMap<>(decorators);
        all.put(checked(part), plain -> around.apply(decorated(part, part.cast(plain))));
        return new Overrides(objects, replacements, all);
    }

    private static Class<?> checked(Class<?> part) {
        if (!PARTS.contains(part)) {
            throw new IllegalArgumentException(part.getName() + " is no part of a replica; name one of "
                    + PARTS.stream().map(Class::getSimpleName).toList());
        }
        return part;
    }

    Optional<Module> replacement(Class<?> part) {
        return Optional.ofNullable(replacements.get(part));
    }

    /** True if the application replaces or decorates a part. */
    boolean changes(Class<?> part) {
        return replacements.containsKey(part) || decorators.containsKey(part);
    }

    <T> T decorated(Class<T> part, T plain) {
        Object result = decorators.getOrDefault(part, UnaryOperator.identity()).apply(plain);
        if (result == null) {
            throw new IllegalStateException(
                    "a plugin, a provider or a decorator has returned null as the " + part.getSimpleName());
        }
        return part.cast(result);
    }
}
