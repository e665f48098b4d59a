package io.quorate.testkit.internal.variant;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One value for each setting of a command line.
 *
 * @param settings the values in the order of the command line; the keys lack the prefix {@code quorate}
 */
public record Variant(Map<String, String> settings) {
    public static final Variant DEFAULTS = new Variant(Map.of());

    /** A value needs no quotes in a shell, a table or a CSV file. */
    private static final Pattern OPTION =
            Pattern.compile("(?:quorate\\.)?([\\w-]+(?:\\.[\\w-]+)*)=([\\w./:-]+(?:,[\\w./:-]+)*)");

    /**
     * Returns all combinations of options such as {@code transport=tcp,grpc}; without options, only the defaults.
     *
     * @throws IllegalArgumentException if an option is malformed or repeats a key
     */
    public static List<Variant> combinations(List<String> options) {
        List<Variant> all = List.of(DEFAULTS);
        for (String option : options) {
            Matcher parts = OPTION.matcher(option);
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "--set takes KEY=VALUE or KEY=VALUE,VALUE without spaces, not '" + option + "'");
            }
            all = all.stream()
                    .flatMap(variant ->
                            Stream.of(parts.group(2).split(",")).map(value -> variant.with(parts.group(1), value)))
                    .toList();
        }
        return all;
    }

    private Variant with(String key, String value) {
        for (String other : settings.keySet()) {
            if ((key + ".").startsWith(other + ".") || other.startsWith(key + ".")) {
                throw new IllegalArgumentException(
                        "--set names " + key + " twice; name it once, with commas between its values");
            }
        }
        Map<String, String> more = new LinkedHashMap<>(settings);
        more.put(key, value);
        return new Variant(more);
    }

    /** Keeps the settings of some sections. The section of a key is its part before the first dot. */
    public Variant inSections(Predicate<String> kept) {
        return only(key -> kept.test(key.split("\\.", 2)[0]));
    }

    /** Keeps the settings with some keys. */
    public Variant only(Predicate<String> kept) {
        Map<String, String> fewer = new LinkedHashMap<>(settings);
        fewer.keySet().removeIf(kept.negate());
        return new Variant(fewer);
    }

    /** Returns a key of this variant that none of the others has. */
    public Optional<String> keyMissingFrom(Collection<Variant> others) {
        return settings.keySet().stream()
                .filter(key -> others.stream().noneMatch(other -> other.settings.containsKey(key)))
                .findFirst();
    }

    /** Returns a name for reports, such as {@code raft transport=grpc}. */
    public String label(String name) {
        return name + eachAfter(" ");
    }

    /** Returns the options that choose this variant, each after a space. */
    public String options() {
        return eachAfter(" --set ");
    }

    private String eachAfter(String prefix) {
        return settings.entrySet().stream()
                .map(one -> prefix + one.getKey() + "=" + one.getValue())
                .collect(Collectors.joining());
    }
}
