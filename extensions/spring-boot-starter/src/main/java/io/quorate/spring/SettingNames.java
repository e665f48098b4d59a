package io.quorate.spring;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates the name of a property into the path of a setting, by Spring Boot's relaxed binding: {@code
 * storageFile.directory}, {@code STORAGEFILE_DIRECTORY} and {@code STORAGE_FILE_DIRECTORY} all mean {@code
 * storage-file.directory}. An unknown name keeps its spelling, so that the runtime reports what the user has written.
 */
final class SettingNames {
    private static final String MEMBERS = "members";
    private static final List<String> ALLOWED_CLIENTS = List.of("clients", "allow");

    private SettingNames() {}

    /**
     * Returns the path of a setting.
     *
     * @param words the elements of the name after {@code quorate}
     * @param known the known settings
     * @param separator stood between the words if they are the name of one member or client
     */
    static List<String> path(List<String> words, ConfigObject known, String separator) {
        List<String> path = path(words, known);
        if (path.size() > 3 && path.subList(0, 2).equals(ALLOWED_CLIENTS)) {
            return withOneClientName(path, separator);
        }
        return path.size() > 2 && path.get(0).equals(MEMBERS)
                ? List.of(MEMBERS, String.join(separator, path.subList(1, path.size())))
                : path;
    }

    private static List<String> path(List<String> words, ConfigObject known) {
        for (int length = words.size(); length > 0; length--) {
            Optional<String> key = key(words.subList(0, length), known);
            List<String> rest = words.subList(length, words.size());
            if (key.isPresent() && known.get(key.get()) instanceof ConfigObject section) {
                return concat(key.get(), path(rest, section));
            }
            if (key.isPresent() && (rest.isEmpty() || isInside(known.get(key.get()), rest.get(0)))) {
                return concat(key.get(), rest);
            }
        }
        // As a section, the unknown name node.name would hide the setting node.
        boolean hides = !words.isEmpty() && key(words.subList(0, 1), known).isPresent();
        return hides ? List.of(String.join("-", words)) : words;
    }

    /** A number at the end is the index of a right. */
    private static List<String> withOneClientName(List<String> path, String separator) {
        int end = path.get(path.size() - 1).matches("\\d+") ? path.size() - 1 : path.size();
        List<String> joined = new ArrayList<>(ALLOWED_CLIENTS);
        joined.add(String.join(separator, path.subList(2, end)));
        joined.addAll(path.subList(end, path.size()));
        return joined;
    }

    /** True if a word is an index of a setting that may be a list. */
    private static boolean isInside(ConfigValue standard, String word) {
        return word.matches("\\d+")
                && (standard.valueType() == ConfigValueType.LIST || standard.valueType() == ConfigValueType.NULL);
    }

    private static Optional<String> key(List<String> words, ConfigObject known) {
        String exact = String.join("-", words);
        return Stream.concat(
                        Stream.of(exact).filter(known::containsKey),
                        known.keySet().stream()
                                .sorted()
                                .filter(key -> uniform(key).equals(uniform(exact))))
                .findFirst();
    }

    private static String uniform(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    private static List<String> concat(String first, List<String> rest) {
        List<String> path = new ArrayList<>(List.of(first));
        path.addAll(rest);
        return path;
    }
}
