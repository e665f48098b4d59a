package io.quorate.spi.plugin;

import com.google.inject.Binder;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Stage;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.logging.Logger;

/**
 * Offers the explicit bindings of one injector in another one, for a plugin that creates the object of another plugin. Unlike a
 * child injector, the other one may override them. An object is created only when it is injected, by its own injector.
 */
public final class LentBindings implements Module {
    /** Each injector binds these types itself. */
    private static final Set<Key<?>> BUILT_IN =
            Set.of(Key.get(Injector.class), Key.get(Stage.class), Key.get(Logger.class));

    private final Injector lender;
    private final Set<Key<?>> keys = new LinkedHashSet<>();

    private LentBindings(Injector lender) {
        this.lender = lender;
        for (Injector next = lender; next != null; next = next.getParent()) {
            keys.addAll(next.getBindings().keySet());
        }
        keys.removeAll(BUILT_IN);
    }

    /**
     * Creates a module.
     *
     * @param lender the injector whose bindings it offers, with those of its parents
     * @return the module
     */
    public static LentBindings of(Injector lender) {
        return new LentBindings(lender);
    }

    /**
     * Returns the keys that this module binds.
     *
     * @return an unmodifiable set
     */
    public Set<Key<?>> keys() {
        return Collections.unmodifiableSet(keys);
    }

    @Override
    public void configure(Binder binder) {
        keys.forEach(key -> lend(key, binder));
    }

    private <T> void lend(Key<T> key, Binder binder) {
        binder.bind(key).toProvider(() -> lender.getInstance(key));
    }
}
