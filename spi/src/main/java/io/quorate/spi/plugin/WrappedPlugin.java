package io.quorate.spi.plugin;

import com.google.inject.Guice;
import com.google.inject.Module;
import java.util.function.UnaryOperator;

/**
 * Wraps another plugin and the objects that it creates. The wrapper is called {@code wrapped} and uses the settings of the other
 * plugin.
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
    public Module module(Settings settings) {
        Module inner = plain.module(settings);
        return binder -> binder.bind(type)
                .toProvider(() -> around.apply(Guice.createInjector(inner).getInstance(type)));
    }
}
