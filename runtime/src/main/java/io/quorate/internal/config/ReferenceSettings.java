package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigSyntax;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * All known settings and their defaults: the section {@code quorate} in the {@code reference.conf} of every jar. A null
 * is a setting without a default. An empty section accepts any key.
 *
 * @param defaults a fallback for the user's configuration
 */
public record ReferenceSettings(Config defaults) {
    /** The root of all settings of this library. Other keys are ignored. */
    static final String ROOT = "quorate";

    /** The reason if a file of a module is missing, although its classes are there. */
    static final String MERGED =
            ". If several jars were merged into one, the build must concatenate their reference.conf"
                    + " files, and also their META-INF/services files";

    private static final GuardedLogger LOG = new GuardedLogger(ReferenceSettings.class);
    private static final String FILE = "reference.conf";

    /**
     * Reads the settings of all jars.
     *
     * @param loaders the class loaders to search
     * @return the merged settings
     * @throws IllegalStateException if the settings of the runtime are missing
     */
    public static ReferenceSettings load(Collection<ClassLoader> loaders) {
        ConfigParseOptions hocon = ConfigParseOptions.defaults().setSyntax(ConfigSyntax.CONF);
        Config all = ConfigFactory.empty();
        for (URL url : files(loaders).values()) {
            try {
                // Use only our section: the settings of other libraries may contain references that only those
                // libraries can resolve.
                all = all.withFallback(ConfigFactory.parseURL(url, hocon).root().withOnlyKey(ROOT));
            } catch (ConfigException e) {
                LOG.warn("ignoring the settings in {}: {}", url, e.getMessage());
            }
        }
        Config resolved = all.resolve(ConfigResolveOptions.noSystem());
        if (!resolved.hasPath(ROOT + ".limits")) {
            throw new IllegalStateException("the reference.conf of quorate-runtime is not on the class path" + MERGED);
        }
        return new ReferenceSettings(resolved);
    }

    private static Map<String, URL> files(Collection<ClassLoader> loaders) {
        Map<String, URL> files = new TreeMap<>();
        try {
            for (ClassLoader loader : loaders) {
                Collections.list(loader.getResources(FILE)).forEach(url -> files.put(url.toString(), url));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /**
     * Returns the settings below {@link #ROOT}.
     *
     * @return sections and defaults
     */
    public ConfigObject root() {
        return defaults.getObject(ROOT);
    }
}
