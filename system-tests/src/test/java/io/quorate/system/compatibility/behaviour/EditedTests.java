package io.quorate.system.compatibility.behaviour;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods in the tests of a release that have lost an expectation since then. */
final class EditedTests {
    private final SortedMap<String, List<String>> lost = new TreeMap<>();

    /** A test may move to another class, and its assertions into a helper. Those of a helper may move anywhere. */
    EditedTests(List<SourceMethod> released, List<SourceMethod> present) {
        List<String> newInHelpers = added(released, present.stream().filter(method -> !method.test()));
        List<String> newAnywhere = added(released, present.stream());
        Set<String> known = released.stream().map(SourceMethod::id).collect(Collectors.toSet());
        for (SourceMethod method : released) {
            // A namesake that the release had in another class is no new place of this test.
            List<SourceMethod> places = present.stream()
                    .filter(other -> other.name().equals(method.name()))
                    .filter(other -> other.file().equals(method.file()) || !known.contains(other.id()))
                    .toList();
            List<String> missing = method.test()
                    ? missingInTest(method, places, newInHelpers)
                    : missing(missing(method.expectations(), expectations(present, method.id())), newAnywhere);
            if (!missing.isEmpty()) {
                lost.computeIfAbsent(method.id(), id -> new ArrayList<>()).addAll(missing);
            }
        }
    }

    /** Returns the lost expectations by the names of their methods, such as {@code SumTest#adds}. */
    SortedMap<String, List<String>> lost() {
        return lost;
    }

    private static List<String> missingInTest(SourceMethod test, List<SourceMethod> places, List<String> inHelpers) {
        return places.stream()
                .filter(SourceMethod::test)
                .map(method -> missing(missing(test.expectations(), method.expectations()), inHelpers))
                .min(Comparator.comparingInt(List::size))
                .orElse(List.of("the whole test"));
    }

    /** Returns the expectations that these methods did not have in the release. */
    private static List<String> added(List<SourceMethod> released, Stream<SourceMethod> methods) {
        return methods.flatMap(method -> missing(method.expectations(), expectations(released, method.id())).stream())
                .toList();
    }

    /** Returns the expectations without a counterpart of their own. A chain of assertions may grow at its end. */
    private static List<String> missing(List<String> expectations, List<String> counterparts) {
        List<String> unused = new ArrayList<>(counterparts);
        List<String> missing = new ArrayList<>();
        for (String expectation : expectations) {
            if (!unused.remove(expectation)) {
                missing.add(expectation);
            }
        }
        missing.removeIf(expectation -> unused.stream().anyMatch(longer -> longer.startsWith(expectation + ".")));
        return missing;
    }

    private static List<String> expectations(List<SourceMethod> methods, String id) {
        return methods.stream()
                .filter(method -> method.id().equals(id))
                .flatMap(method -> method.expectations().stream())
                .toList();
    }
}
