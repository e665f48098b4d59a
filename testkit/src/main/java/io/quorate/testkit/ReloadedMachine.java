package io.quorate.testkit;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import io.quorate.testkit.mutant.ReloadingLoader;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Loads the classes of an application again, as another process would. Its enum constants then have other hash codes, so a
 * {@code HashMap} has another order.
 */
final class ReloadedMachine extends ReloadingLoader {
    private final Set<String> packages = new HashSet<>();

    private ReloadedMachine(StateMachine<?> machine, Class<?> state) {
        super(state.getClassLoader());
        packages.add(state.getPackageName());
        machine.types().forEach(type -> packages.add(type.type().getPackageName()));
        packages.removeIf(name -> name.startsWith("java."));
    }

    /** Returns a state machine with classes of its own, or the same one if it contains objects that cannot be copied. */
    static StateMachine<?> of(StateMachine<?> machine) {
        if (machine.store().isPresent()) {
            return machine; // Its opener creates a state of the original classes.
        }
        Class<?> state = machine.empty().getClass();
        boolean hasObjects = machine.snapshots().isPresent()
                || !machine.migrations().isEmpty()
                || machine.types().stream()
                        .anyMatch(type -> type.codec().isPresent()
                                || machine.mapping(type.type()).isPresent());
        if (hasObjects) {
            return machine;
        }
        try {
            StateMachine<?> copy = new ReloadedMachine(machine, state).load(machine, state);
            boolean isEqual = new MachineCopy<>(copy).state().equals(new MachineCopy<>(machine).state());
            return isEqual ? copy : machine;
        } catch (ReflectiveOperationException e) {
            return machine; // The state has no constructor without parameters.
        }
    }

    @SuppressWarnings("unchecked") // The class has the same type parameters as the original one.
    private StateMachine<Object> load(StateMachine<?> machine, Class<?> state) throws ReflectiveOperationException {
        Constructor<?> constructor = loadClass(state.getName()).getDeclaredConstructor();
        constructor.setAccessible(true);
        StateMachine<Object> copy = StateMachine.of(() -> create(constructor));
        List<StateMachine.Type> types = new ArrayList<>(machine.types());
        types.sort(Comparator.comparingInt(StateMachine.Type::version));
        for (StateMachine.Type type : types) {
            copy = type.version() > copy.version() ? copy.version(type.version()) : copy;
            Class<?> loaded = loadClass(type.type().getName());
            copy = type.isCommand()
                    ? copy.command(type.number(), (Class<? extends Command<Object, ?>>) loaded)
                    : copy.value(type.number(), loaded);
        }
        return machine.version() > copy.version() ? copy.version(machine.version()) : copy;
    }

    private static Object create(Constructor<?> constructor) {
        try {
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the state cannot be created", e);
        }
    }

    @Override
    protected boolean isOurs(String name) {
        return packages.contains(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
    }
}
