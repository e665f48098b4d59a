package io.quorate.internal.config;

import com.typesafe.config.ConfigValueFactory;
import io.quorate.api.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the settings that use an empty environment variable. A value such as {@code n${N}} stays valid without it. */
public final class EmptyVariables {
    private EmptyVariables() {}

    /** Returns the warnings for a file that {@link ConfigurationFiles#read} accepts. */
    public static List<Problem> in(Path file) {
        // A mark takes the place of each empty variable, and so shows in the values that use it.
        Map<String, String> marks = new TreeMap<>(System.getenv());
        marks.values().removeIf(value -> !value.isEmpty());
        marks.replaceAll((name, empty) -> "\0" + name + "\0");
        List<Problem> found = new ArrayList<>();
        new FileParser()
                        .parse(file)
                        .withFallback(ConfigValueFactory.fromMap(marks))
                        .resolve()
                        .withOnlyPath(ReferenceSettings.ROOT)
                        .entrySet()
                        .stream()
                        .sorted(Map.Entry.comparingByKey())
                        .forEach(setting -> marks.forEach((name, mark) -> {
                            if (String.valueOf(setting.getValue().unwrapped()).contains(mark)) {
                                String text = "the environment variable " + name
                                        + " is empty; give it the value that the node will have";
                                found.add(new Problem(setting.getKey(), text, Optional.of(file.toString())));
                            }
                        }));
        return found;
    }
}
