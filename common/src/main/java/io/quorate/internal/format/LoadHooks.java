package io.quorate.internal.format;

import io.quorate.api.AfterLoad;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The methods of a state that are marked with {@link AfterLoad}. */
final class LoadHooks {
    /** Those of superclasses come first. */
    private final List<Method> methods = new ArrayList<>();

    LoadHooks(Class<?> state, TypeProblems problems) {
        for (Class<?> type : Reflection.lineage(state)) {
            List<Method> marked = Arrays.stream(type.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(AfterLoad.class) && !method.isBridge())
                    .toList();
            if (marked.size() > 1 || marked.stream().anyMatch(LoadHooks::isUnusable)) {
                problems.add("the state " + type.getName() + " may have one method with @AfterLoad, which is not static"
                        + " and has no parameters: let this method call the others");
            } else if (!marked.isEmpty() && !isOverridden(marked.get(0))) {
                methods.add(0, Reflection.open(marked.get(0)));
            }
        }
    }

    boolean isEmpty() {
        return methods.isEmpty();
    }

    /** Warns of marks in interfaces of the state and in its values. A method of the state itself may call such methods. */
    void warnOfIgnoredMarks(Class<?> state, Stream<Class<?>> values, TypeProblems problems) {
        if (methods.isEmpty()) {
            Stream<Class<?>> interfaces =
                    Reflection.lineage(state).stream().flatMap(type -> Arrays.stream(type.getInterfaces()));
            Stream.concat(interfaces, values)
                    .distinct()
                    .filter(LoadHooks::hasMark)
                    .forEach(type -> problems.warn("@AfterLoad has no effect in " + type.getName()
                            + ". Mark a method of the state " + state.getName() + ", and let it call that method"));
        }
    }

    private static boolean hasMark(Class<?> type) {
        try {
            return Arrays.stream(type.getDeclaredMethods())
                    .anyMatch(method -> method.isAnnotationPresent(AfterLoad.class));
        } catch (LinkageError e) {
            return false; // A library's class may name an optional dependency.
        }
    }

    private static boolean isUnusable(Method method) {
        return method.getParameterCount() > 0 || Modifier.isStatic(method.getModifiers());
    }

    /** True if a call would run the marked method of a subclass a second time. */
    private boolean isOverridden(Method method) {
        return !Modifier.isPrivate(method.getModifiers())
                && methods.stream().anyMatch(other -> other.getName().equals(method.getName()));
    }

    /** Calls the methods on a state that has just been created or loaded. */
    void run(Object state) {
        for (Method method : methods) {
            try {
                method.invoke(state);
            } catch (InvocationTargetException e) {
                throw new IllegalStateException(
                        "the method " + method.getName() + " with @AfterLoad has thrown " + e.getCause(), e.getCause());
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
