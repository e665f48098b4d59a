package io.quorate.internal.format;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** Uses the private members of an application's classes. */
final class Reflection {
    /** Empty on the class path, where no package is closed. */
    private static final List<ModuleAccess> OTHER_MODULES =
            ServiceLoader.load(ModuleAccess.class, Reflection.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    private Reflection() {}

    /** Makes a member accessible, with the rights of any module of Quorate. Returns false if none has them. */
    static boolean tryOpen(AccessibleObject member) {
        return member.trySetAccessible() || OTHER_MODULES.stream().anyMatch(other -> other.tryOpen(member));
    }

    /**
     * Makes a member accessible.
     *
     * @throws IllegalArgumentException if its module does not allow this; the message tells the developer what to add
     */
    static <T extends AccessibleObject & Member> T open(T member) {
        if (!tryOpen(member)) {
            throw new IllegalArgumentException(notOpen(member.getDeclaringClass()));
        }
        return member;
    }

    /** Advises a line without {@code to}, because the testkit reads the same fields from another module. */
    private static String notOpen(Class<?> type) {
        return type.getName() + " is stored by reflection, but its package is not open to "
                + Reflection.class.getModule() + ". Add this line to the module-info.java of " + type.getModule()
                + ": opens " + type.getPackageName() + ";";
    }

    /** Returns a class and its superclasses except {@code Object}, beginning with the class. */
    static List<Class<?>> lineage(Class<?> type) {
        List<Class<?>> all = new ArrayList<>();
        for (Class<?> next = type; next != null && next != Object.class; next = next.getSuperclass()) {
            all.add(next);
        }
        return all;
    }

    /** True for two references to one object, whatever its {@code equals} says. */
    static boolean isSame(Object one, Object other) {
        return one == other;
    }

    static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    static void set(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
