package io.quorate.system.mutants;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The tests that have passed without a mistake. Trials share them, because one test can catch several mistakes. */
final class Controls {
    private final Set<Control> passed = ConcurrentHashMap.newKeySet();

    private record Control(String module, String selector) {}

    boolean hasPassed(String module, String selector) {
        return passed.contains(new Control(module, selector));
    }

    void notePassed(String module, String selector) {
        passed.add(new Control(module, selector));
    }
}
