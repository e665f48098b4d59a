package io.quorate.testkit.mutant;

import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Loads the mutated classes, the package of the supplier, and the packages that use the mutated one. */
final class MutantLoader extends ReloadingLoader {
    private static final String SIMULATOR = "io.quorate.testkit.sim.";
    /** The simulator shares types of the runtime with its engine and oracles, so they need the same loader. */
    private static final String SIMULATOR_PARTS = "io.quorate.testkit.internal.";

    private final Class<? extends Supplier<?>> supplier;
    private final Map<String, byte[]> mutated;
    /** Packages that are loaded again completely, with the packages below them. */
    private final List<String> anew;

    MutantLoader(Class<? extends Supplier<?>> supplier, Map<String, byte[]> mutated, List<String> anew) {
        super(supplier.getClassLoader());
        this.supplier = supplier;
        this.mutated = mutated;
        this.anew = anew;
    }

    Supplier<?> instance() {
        try {
            Constructor<?> constructor = loadClass(supplier.getName()).getDeclaredConstructor();
            constructor.setAccessible(true);
            return Supplier.class.cast(constructor.newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(supplier + " needs a constructor without parameters", e);
        }
    }

    @Override
    protected boolean isOurs(String name) {
        return mutated.containsKey(name)
                || isInReloadedPackage(name)
                || (name.startsWith(SIMULATOR_PARTS) && isInReloadedPackage(SIMULATOR));
    }

    private boolean isInReloadedPackage(String name) {
        return name.startsWith(supplier.getPackageName() + ".")
                || anew.stream().anyMatch(one -> name.startsWith(one + "."));
    }

    @Override
    protected byte[] classFile(String name) throws ClassNotFoundException {
        return mutated.containsKey(name) ? mutated.get(name) : super.classFile(name);
    }
}
