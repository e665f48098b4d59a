package io.quorate.internal.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigSyntax;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.plugin.Plugin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All known settings and their defaults: the section {@code quorate} in the {@code reference.conf} of every jar. A null
 * is a setting without a default. An empty section accepts any key.
 *
 * @param defaults a fallback for the user's configuration
 * @param builtIn the defaults of this project's modules, before other jars override them
 */
public record ReferenceSettings(Config defaults, Config builtIn) {
    /** The root of all settings of this library. Other keys are ignored. */
    static final String ROOT = "quorate";

    /** The reason if a file of a module is missing, although its classes are there. */
    static final String MERGED =
            ". If several jars were merged into one, the build must concatenate their META-INF/services"
                    + " files, and either concatenate their reference.conf files or keep META-INF/quorate";

    private static final GuardedLogger LOG = new GuardedLogger(ReferenceSettings.class);
    private static final String FILE = "reference.conf";
    private static final String PLUGINS = "META-INF/services/" + Plugin.class.getName();

    /**
     * Reads the settings of all jars. An application's file overrides those of plugins, and both override this project's. Files
     * of the same rank have the order of the class path.
     *
     * @param loaders the class loaders to search
     * @return the merged settings
     * @throws IllegalStateException if the settings of the runtime are missing
     */
    public static ReferenceSettings load(Collection<ClassLoader> loaders) {
        // The copies identify this project's defaults in any jar, and replace the files that a merged jar has lost.
        List<URL> copies = KnownModules.copiesOfSettings().stream()
                .flatMap(name -> files(loaders, name).values().stream())
                .toList();
        List<String> builtInTexts = copies.stream().map(ReferenceSettings::text).toList();
        Config builtIn = merged(copies, List.of());
        Config resolved = merged(applicationsFirst(loaders), builtInTexts)
                .withFallback(builtIn)
                .resolve(ConfigResolveOptions.noSystem());
        if (!resolved.hasPath(ROOT + ".limits")) {
            throw new IllegalStateException("the reference.conf of quorate-runtime is not on the class path" + MERGED);
        }
        return new ReferenceSettings(resolved, builtIn);
    }

    /** Returns the files of jars without plugins, and then the others. */
    private static List<URL> applicationsFirst(Collection<ClassLoader> loaders) {
        Set<String> ofPlugins = files(loaders, PLUGINS).keySet().stream()
                .map(url -> url.replace(PLUGINS, FILE))
                .collect(toSet());
        return files(loaders, FILE).values().stream()
                .sorted(Comparator.comparing(url -> ofPlugins.contains(url.toString())))
                .toList();
    }

    private static Config merged(List<URL> files, List<String> leftOut) {
        Config all = ConfigFactory.empty();
        for (URL url : files) {
            try {
                // Use only our section: the settings of other libraries may contain references that only those
                // libraries can resolve.
                all = all.withFallback(parse(url, leftOut).root().withOnlyKey(ROOT));
            } catch (ConfigException e) {
                LOG.warn("ignoring the settings in {}: {}", url, e.getMessage());
            }
        }
        return all;
    }

    /** Leaves out some texts, because a merged jar may have appended this project's defaults to the application's. */
    private static Config parse(URL file, List<String> leftOut) {
        ConfigParseOptions hocon = ConfigParseOptions.defaults().setSyntax(ConfigSyntax.CONF);
        String text = text(file);
        String rest = leftOut.stream().reduce(text, (all, part) -> all.replace(part, ""));
        return rest.equals(text)
                ? ConfigFactory.parseURL(file, hocon)
                : ConfigFactory.parseString(rest, hocon.setOriginDescription(file.toString()));
    }

    private static String text(URL file) {
        try (InputStream in = file.openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            return ""; // The parser reports an unreadable reference.conf.
        }
    }

    private static Map<String, URL> files(Collection<ClassLoader> loaders, String name) {
        Map<String, URL> files = new LinkedHashMap<>();
        try {
            for (ClassLoader loader : loaders) {
                Collections.list(loader.getResources(name)).forEach(url -> files.put(url.toString(), url));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /** True if an application or a plugin has changed one of this project's defaults. */
    boolean overrides(String key) {
        return builtIn.hasPath(key) && !builtIn.withOnlyPath(key).equals(defaults.withOnlyPath(key));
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
