package io.quorate.system.compatibility.data.formats;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reaches the encoders that are not public, so that no module has to publish them for a test. When a class is moved or
 * renamed, its sample needs the new name; the recorded bytes stay.
 */
final class Internals {
    private Internals() {}

    static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError("There is no class " + name + ". Give its sample the present name", e);
        }
    }

    static Object create(String type, Object... args) {
        Constructor<?> constructor = matching(type(type).getDeclaredConstructors(), type, args);
        return run(() -> constructor.newInstance(args));
    }

    /** Calls a method of an object, or a static method if the target is a class. */
    static Object call(Object target, String name, Object... args) {
        Method method = matching(classOf(target).getDeclaredMethods(), name, args);
        return run(() -> method.invoke(target, args));
    }

    /** Reads a field of an object, or a static field if the target is a class. */
    static Object field(Object target, String name) {
        return run(() -> {
            Field field = classOf(target).getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        });
    }

    private static Class<?> classOf(Object target) {
        return target instanceof Class<?> type ? type : target.getClass();
    }

    private static <E extends Executable> E matching(E[] candidates, String name, Object[] args) {
        E found = Stream.of(candidates)
                .filter(one -> one.getName().equals(name) && accepts(one.getParameterTypes(), args))
                .findFirst()
                .orElseThrow(() ->
                        new AssertionError("No " + name + " accepts " + Arrays.toString(args) + ". Adapt its sample"));
        found.setAccessible(true);
        return found;
    }

    private static boolean accepts(Class<?>[] types, Object[] args) {
        return types.length == args.length
                && IntStream.range(0, args.length)
                        .allMatch(i -> types[i].isPrimitive() || types[i].isInstance(args[i]));
    }

    private static Object run(Callable<?> access) {
        try {
            return access.call();
        } catch (Exception e) {
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            throw new AssertionError(cause.toString(), cause);
        }
    }
}
