package tape;

import com.google.inject.Module;
import com.google.inject.name.Names;
import com.typesafe.config.ConfigFactory;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Settings;
import jakarta.inject.Provider;

/** Uses the libraries that occur in the interfaces for plugins: Guice, HOCON and jakarta.inject. It stores nothing. */
public final class TapePlugin extends Plugin {
    public TapePlugin() {
        super(Role.STORAGE, "tape", SPI_VERSION);
    }

    @Override
    public Module module(Settings settings) {
        Provider<String> drive = () -> settings.config().getString("drive");
        System.out.println("the plugin uses drive " + drive.get());
        return binder -> binder.bind(String.class).annotatedWith(Names.named("drive")).toProvider(drive);
    }

    public static void main(String[] args) {
        new TapePlugin().module(new Settings(ConfigFactory.parseString("drive = a")));
    }
}
