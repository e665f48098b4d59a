package io.quorate.internal.format;

import io.quorate.api.AfterLoad;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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
