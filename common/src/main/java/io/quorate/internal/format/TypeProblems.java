package io.quorate.internal.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects what is wrong with the types of an application and its parts, so that one start reports all of it. */
final class TypeProblems {
    private final Map<Object, String> problems = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** Adds a problem that prevents the start. */
    void add(String text) {
        add(text, text);
    }

    /** Adds a problem, unless one with the same remedy is known. */
    void add(Object remedy, String text) {
        problems.putIfAbsent(remedy, text);
    }

    /** Adds something that is allowed, but can let replicas differ. */
    void warn(String text) {
        warnings.add(text);
    }

    boolean isEmpty() {
        return problems.isEmpty();
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Throws an {@link IllegalArgumentException} with all problems, if there are any. */
    void refuseIfAny() {
        if (!problems.isEmpty()) {
            String head = problems.size() == 1 ? "" : "the state machine has " + problems.size() + " problems:\n- ";
            throw new IllegalArgumentException(head + String.join("\n- ", problems.values()));
        }
    }
}
