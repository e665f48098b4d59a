package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads configuration files only: no class path, no system properties, no network. */
public final class ConfigurationFiles {
    private ConfigurationFiles() {}

    /**
     * Reads a file and resolves its references, also those to environment variables.
     *
     * @param file a file in HOCON, JSON or properties format, in UTF-8, or in UTF-16 or UTF-32 with a byte order mark
     * @return the content of the file
     * @throws ConfigurationException if the file cannot be read
     */
    public static Config read(Path file) {
        if (!Files.isRegularFile(file)) {
            String text = Files.exists(file) ? "this is not a file" : "there is no such file";
            throw failure(text, Optional.of(file.toString()));
        }
        return guarded(() -> new FileParser().parse(file).resolve(), Optional.of(file.toString()));
    }

    /**
     * Resolves the references of a configuration, also those to environment variables.
     *
     * @param config a configuration, resolved or not
     * @return the resolved configuration
     * @throws ConfigurationException if a reference has no target
     */
    static Config resolved(Config config) {
        return config.isResolved() ? config : guarded(config::resolve, Optional.empty());
    }

    private static Config guarded(Supplier<Config> read, Optional<String> file) {
        try {
            return read.get();
        } catch (ConfigException e) {
            throw failure(
                    HoconMessages.ofFile(e),
                    Optional.ofNullable(e.origin())
                            .map(ConfigOrigin::description)
                            .or(() -> file));
        } catch (StackOverflowError e) {
            // The parser is recursive and has no limit of its own.
            throw failure("sections, lists or references are nested too deeply", file);
        }
    }

    private static ConfigurationException failure(String text, Optional<String> where) {
        return new ConfigurationException(List.of(new Problem("", text, where)));
    }
}
