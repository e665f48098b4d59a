package io.quorate.internal.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.quorate.spi.support.Nearest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Recognizes environment variables and system properties that begin with {@code quorate} but are not meant as settings,
 * such as {@code QUORATE_VERSION}. Images, builds and scripts share these namespaces with the application. A name that
 * resembles a setting is not foreign, so that a misspelling is refused instead of leaving a default in effect.
 */
public final class ForeignNames {
    /** The variables that the transport, the commands for operators and the launchers read themselves. */
    private static final Set<String> READ_ELSEWHERE =
            Set.of("secret", "tls", "tls.password", "classpath", "peers", "fencing.number");

    /** Words that suggest a setting wherever they stand in a name. */
    private static final Set<String> TELLING = Set.of("secret", "tls");

    /** Shorter keys, such as {@code max}, occur in too many unrelated names. */
    private static final int SHORTEST_KEY = 4;

    /** The number of letters that a misspelt word may lack. */
    private static final int SLIPS = 2;

    private final Set<String> topLevel = new HashSet<>(TELLING);
    private final Set<String> nested = new HashSet<>(TELLING);

    /** Takes the known settings below {@code quorate}. */
    public ForeignNames(ConfigObject known) {
        topLevel.add("port"); // A natural guess, although the port is part of a member's address.
        known.forEach((key, value) -> {
            topLevel.add(uniform(key));
            addNested(value);
        });
    }

    private void addNested(ConfigValue value) {
        if (value instanceof ConfigObject section) {
            section.forEach((key, inner) -> {
                if (key.length() >= SHORTEST_KEY) {
                    nested.add(uniform(key));
                }
                addNested(inner);
            });
        }
    }

    /** True if an environment variable is not meant as a setting. The words begin with {@code quorate}. */
    public boolean includeVariable(List<String> words, ConfigValue value) {
        return READ_ELSEWHERE.contains(String.join(".", words.subList(1, words.size())))
                || KubernetesVariables.are(words, value)
                || include(words);
    }

    /** True unless the name begins nearly like a top-level key, or contains the key of a nested setting. */
    public boolean include(List<String> words) {
        for (int start = 1; start < words.size(); start++) {
            for (int end = start + 1; end <= words.size(); end++) {
                String part = uniform(String.join("", words.subList(start, end)));
                if (nested.contains(part) || (start == 1 && resemblesTopLevel(part))) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * True if a value is a copy of foreign variables or system properties. A framework's binder copies everything that
     * begins with {@code quorate}, and drops the origins.
     */
    boolean includeCopy(List<String> path, ConfigValue value, UnaryOperator<String> variables) {
        if (value instanceof ConfigObject section) {
            return !section.isEmpty()
                    && section.keySet().stream().allMatch(name -> {
                        List<String> inner = new ArrayList<>(path);
                        inner.add(name);
                        return includeCopy(inner, section.get(name), variables);
                    });
        }
        String text = String.valueOf(value.unwrapped());
        String variable = String.join("_", path).toUpperCase(Locale.ROOT);
        return (text.equals(variables.apply(variable)) && includeVariable(path, value))
                || (text.equals(System.getProperty(String.join(".", path))) && include(path));
    }

    private static String uniform(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    private boolean resemblesTopLevel(String part) {
        // Nearest would also match the end of a much longer key, such as "version" in max-application-version.
        List<String> keys = topLevel.stream()
                .filter(key -> key.length() <= part.length() + SLIPS)
                .toList();
        return keys.stream().anyMatch(part::startsWith)
                || Nearest.to(part, keys).isPresent();
    }
}
