package io.quorate.spi.plugin;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.util.Modules;
import java.util.function.UnaryOperator;

/**
 * Wraps another plugin and the objects that it creates. The wrapper is called {@code wrapped} and uses the settings of the other
 * plugin. It is used only if the configuration chooses that name; {@code QuorateBuilder.decorate} needs no name.
 *
 * @param <T> the type of the created objects
 */
public final class WrappedPlugin<T> extends Plugin {
    private final Plugin plain;
    private final Class<T> type;
    private final UnaryOperator<T> around;

    /**
     * Wraps a plugin.
     *
     * @param plain the plugin to wrap
     * @param type the type of the created objects
     * @param around wraps each created object
     */
    public WrappedPlugin(Plugin plain, Class<T> type, UnaryOperator<T> around) {
        super(plain.role(), "wrapped", SPI_VERSION);
        this.plain = plain;
        this.type = type;
        this.around = around;
    }

    @Override
    public String section() {
        return plain.section();
    }

    @Override
    public boolean forgetsAtRestart() {
        return plain.forgetsAtRestart();
    }

    @Override
    public Module module(Settings settings) {
        Module inner = plain.module(settings);
        return binder -> {
            Provider<Injector> outer = binder.getProvider(Injector.class);
            binder.bind(type).toProvider(() -> {
                Module all = Modules.override(LentBindings.of(outer.get())).with(inner);
                return around.apply(Guice.createInjector(all).getInstance(type));
            });
        };
    }
}
