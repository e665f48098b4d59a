package io.quorate.internal.shape;

import io.quorate.internal.shape.Element.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the edits of a release that are allowed, but may be mistakes. */
public final class ShapeDoubts {
    private ShapeDoubts() {}

    /** Describes them for a release that fits a directory. Edits of the code are reported only at its first start there. */
    public static List<String> of(Shape stored, Shape release) {
        List<String> doubts = new ArrayList<>();
        for (Element now : release.elements()) {
            if (now.kind() == Kind.INITIAL
                    && stored.at(now.path())
                            .filter(now::hasOtherValueFromOutside)
                            .isPresent()) {
                doubts.add(
                        now.title() + " has another initial value than at the last start. Replicas differ if commands"
                                + " read it; otherwise make it transient");
            }
        }
        if (!stored.hasRun(release)) {
            stored.elements().forEach(before -> changed(before, release).ifPresent(doubts::add));
            release.elements().stream()
                    .filter(now -> stored.at(now.path()).isEmpty())
                    .forEach(now -> added(now, stored, release).ifPresent(doubts::add));
        }
        return doubts;
    }

    private static Optional<String> changed(Element before, Shape release) {
        Optional<Element> now = release.at(before.path());
        if (now.isEmpty() && before.kind() == Kind.CLASS && release.hasVersionOf(before)) {
            return Optional.of(before.title() + " is missing; no log, timer or snapshot may still contain it");
        }
        if (now.filter(Element::isRetired).isPresent() && before.isNamed()) {
            return Optional.of(
                    before.title() + " is retired, so its data is dropped; a renamed field needs @StoredAs instead");
        }
        return now.filter(
                        one -> one.isNamed() && before.isNamed() && !one.name().equals(before.name()))
                .map(one -> title(one, release) + ": " + one.noun() + " " + one.name() + " reads the data of "
                        + before.name() + ", which is right only for a rename");
    }

    private static Optional<String> added(Element now, Shape stored, Shape release) {
        if (now.kind() == Kind.FIELD && now.isNamed() && stored.hasVersionOf(now)) {
            return Optional.of(
                    now.title() + " is new without a new version. Older snapshots lack it, so replicas differ if"
                            + " an existing command changes it; a derived field must be transient");
        }
        boolean isMember = now.kind() == Kind.COMPONENT || now.kind() == Kind.CONSTANT;
        return isMember && now.since() == 1 && stored.at(now.subject()).isPresent()
                ? Optional.of(title(now, release) + ": the new " + now.noun() + " " + now.name()
                        + " has no @Since, so nodes with the previous release may be degraded when a command uses it")
                : Optional.empty();
    }

    private static String title(Element one, Shape release) {
        return release.at(one.subject()).orElse(one).title();
    }
}
