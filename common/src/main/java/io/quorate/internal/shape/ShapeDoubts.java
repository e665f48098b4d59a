package io.quorate.internal.shape;

import io.quorate.internal.shape.Element.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the edits of a release that are allowed, but may be mistakes. */
public final class ShapeDoubts {
    private ShapeDoubts() {}

    /** Describes them for a release that fits a directory. Edits of the code are reported only at its first start there. */
    public static List<String> of(Shape stored, Shape release) {
        return of(stored, release, missing -> true);
    }

    /** Describes them for a release that follows all earlier ones, so that a missing class is reported only once. */
    public static List<String> ofSuccessor(Shape stored, Shape release) {
        return of(stored, release, stored::hadLast);
    }

    /** Describes the fields whose values differ between two empty states of one process. */
    public static List<String> ofVaryingFields(Shape release) {
        return release.elements().stream()
                .filter(one -> one.kind() == Kind.INITIAL && one.name().equals(Element.VARYING))
                .map(
                        one -> one.title() + " has a different initial " + (one.isOrder() ? "order" : "value")
                                + " in each empty state, so replicas would differ. Initialize it with a constant, and let a command"
                                + " set the real value. If a node then reports that the initial value has changed, accept that edit")
                .toList();
    }

    private static List<String> of(Shape stored, Shape release, Predicate<Element> reportsMissing) {
        List<String> doubts = new ArrayList<>();
        for (Element now : release.elements()) {
            if (now.kind() == Kind.INITIAL && comesFromOutside(now, stored, release)) {
                doubts.add(
                        now.title() + " has another initial value than at the last start. Replicas differ if commands"
                                + " read it; otherwise make it transient");
            }
        }
        if (!stored.hasRun(release)) {
            stored.elements().stream()
                    .filter(before -> release.at(before.path()).isPresent() || reportsMissing.test(before))
                    .forEach(before -> changed(before, release).ifPresent(doubts::add));
            release.elements().stream()
                    .filter(now -> stored.at(now.path()).isEmpty())
                    .forEach(now -> added(now, stored, release).ifPresent(doubts::add));
        }
        return doubts;
    }

    /** The order of a set or a map is left out, because it may come from a collection without one. */
    private static boolean comesFromOutside(Element now, Shape stored, Shape release) {
        boolean isOfList = release.at(now.field())
                .filter(field -> TypeText.isSequence(field.type()))
                .isPresent();
        boolean hasSameItems = stored.at(now.subject()).equals(release.at(now.subject()));
        return stored.at(now.path()).filter(now::hasOtherValue).isPresent()
                && !release.hasOtherCode(now, stored)
                && (!now.isOrder() || (isOfList && hasSameItems));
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
                        + before.name() + ", which is right only for a rename")
                .or(() -> ShapeEdits.lostVersion(before, release).map(edit -> before.title() + ": " + edit))
                .or(() -> now.filter(one -> declaresVersion(one) && one.since() != before.since())
                        .map(one -> subject(one, release) + " has moved from version " + before.since() + " to "
                                + one.since() + adviceOnMove(before, one)));
    }

    /** A directory does not know if an earlier release has added the component without its mark. */
    private static String adviceOnMove(Element before, Element now) {
        String harm = "releases disagree about when commands may use it";
        return now.since() > before.since() && !now.path().equals(now.subject())
                ? ". If this release corrects a forgotten or wrong @Since, nothing is to do. Otherwise restore version "
                        + before.since() + ", because " + harm
                : ", so " + harm + ". Restore version " + before.since()
                        + ", unless it was a mistake that this release corrects";
    }

    private static boolean declaresVersion(Element one) {
        return one.kind() == Kind.PART || (one.isNamed() && one.kind() != Kind.FIELD);
    }

    private static Optional<String> added(Element now, Shape stored, Shape release) {
        if (!stored.hasVersionOf(now)) {
            return Optional.empty();
        } else if (now.kind() == Kind.FIELD && now.isNamed() && !release.isConstant(now)) {
            return Optional.of(
                    now.title() + " is new without a new version. Older snapshots lack it, so replicas differ if"
                            + " an existing command changes it; a derived field must be transient");
        }
        return mistake(now, stored)
                .map(mistake -> subject(now, release) + " " + mistake + ", so nodes with the previous release may be"
                        + " degraded when a command uses it, and calls of clients with that release may fail."
                        + " Unless version " + now.since() + " is still unreleased, "
                        + (now.path().equals(now.subject())
                                ? "add it after .version(NEXT)"
                                : "mark it with @Since(NEXT), and append .version(NEXT)"));
    }

    /** Describes an addition to a known version. The members of a new class need no version of their own. */
    private static Optional<String> mistake(Element now, Shape stored) {
        if (!declaresVersion(now)) {
            return Optional.empty();
        } else if (now.path().equals(now.subject())) {
            return Optional.of("is new without a new version");
        }
        return stored.at(now.subject())
                .map(owner -> now.since() == 1 ? "has no @Since" : "is new, but has the @Since of a known version");
    }

    private static String subject(Element one, Shape release) {
        return title(one, release) + (one.path().equals(one.subject()) ? "" : ": " + one.noun() + " " + one.name());
    }

    private static String title(Element one, Shape release) {
        return release.at(one.subject()).orElse(one).title();
    }
}
