package io.quorate.system.compatibility.programs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Compares the published artifacts of two builds. */
final class ApiComparison {
    private ApiComparison() {}

    /** Returns one line for each change that can break a program that follows the manual of the release. */
    static List<String> breaks(Build release, Manual manual, Build present) throws IOException {
        // The release decides what is covered, so that no change of the present sources can take a type out.
        PublishedTypes published = new PublishedTypes(release, manual);
        List<Class<?>> types = published.all();
        List<String> breaks = new ArrayList<>(Japicmp.breaks(release, present, published));
        for (Class<?> before : types) {
            present.type(before.getName()).ifPresent(now -> breaks.addAll(TypeShapes.breaks(before, now, published)));
        }
        Set<String> lost = Packaging.facts(release, types);
        lost.removeAll(Packaging.facts(present, types));
        lost.forEach(fact -> breaks.add("no longer true: " + fact));
        return breaks;
    }
}
