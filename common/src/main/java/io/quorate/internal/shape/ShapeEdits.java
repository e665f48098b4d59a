package io.quorate.internal.shape;

import io.quorate.internal.shape.Element.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The wrong edits between the types of stored data and those of a release, with at most one for each class or field.
 *
 * <p>After a <em>conflict</em>, the same bytes have another meaning, which no replica could notice. After a <em>loss</em>,
 * the release cannot read some bytes. An older release has losses, too, and must still start: it is degraded only if it meets
 * such bytes.
 */
public final class ShapeEdits {
    private static final String NEW_COMPONENT = "restore it, and add a new component at the end, with @Since";

    private static final String PLAIN_FIELDS = "its fields have changed, and they are stored in the order of their"
            + " versions and names: mark a new field with @Since and a renamed one with @StoredAs, and keep unused ones";

    private static final String CONVERT = "add .convertingFrom(...), so that the store can read the earlier snapshots";

    private final Shape stored;
    private final Shape release;
    /** The descriptions of the edits, by their subject. */
    private final Map<String, String> edits = new LinkedHashMap<>();
    /** The subjects whose edits the release accepts. */
    private final Set<String> accepted = new HashSet<>();

    private ShapeEdits(Shape stored, Shape release) {
        this.stored = stored;
        this.release = release;
        findMoves();
        findRules(release, stored, "added", Element::isRule);
        findRules(stored, release, "removed", one -> one.isRule() && !one.isFailingAlone());
        stored.elements().forEach(before -> release.at(before.path()).ifPresent(now -> compare(before, now)));
    }

    /** Finds the conflicts. */
    public static ShapeEdits conflicts(Shape stored, Shape release) {
        return new ShapeEdits(stored, release);
    }

    /** Finds the conflicts with the shape of a directory, and the losses unless the release is an earlier one. */
    public static ShapeEdits ofDirectory(Shape stored, Shape release) {
        ShapeEdits edits = new ShapeEdits(stored, release);
        if (!stored.hasRun(release)) {
            edits.findLosses(release::hasVersionOf);
        }
        return edits;
    }

    /**
     * Finds the conflicts with the shape of another member, which may run an older or a newer release. So a missing field
     * counts only if the release has one that the member lacks: then it was renamed, or neither release follows the other.
     */
    public static ShapeEdits ofMember(Shape theirs, Shape release) {
        ShapeEdits edits = new ShapeEdits(theirs, release);
        List<String> withNewFields = release.elements().stream()
                .filter(now -> now.kind() == Kind.FIELD && !now.isRetired() && !release.isConstant(now))
                .filter(now -> theirs.at(now.path()).isEmpty())
                .map(Element::machine)
                .toList();
        edits.findLosses(before -> before.kind() == Kind.FIELD
                && !before.isRetired()
                && release.at(before.path()).isEmpty()
                && withNewFields.contains(before.machine()));
        return edits;
    }

    /** Finds the conflicts and all losses, for a release that must follow all earlier ones. */
    public static ShapeEdits ofSuccessor(Shape stored, Shape release) {
        ShapeEdits edits = new ShapeEdits(stored, release);
        edits.findLosses(before -> true);
        for (Element before : stored.elements()) {
            lostVersion(before, release).ifPresent(edit -> edits.add(before, before.subject(), edit));
        }
        return edits;
    }

    /** Describes a state whose version a release lacks. A directory allows that, because it may be a rollback. */
    static Optional<String> lostVersion(Element before, Shape release) {
        return release.at(before.path())
                .filter(now -> now.kind() == Kind.STATE && now.since() < before.since())
                .map(now -> "its version has fallen from " + before.since() + " to " + now.since() + ", so a node is"
                        + " degraded in a cluster that has switched: unless this is a rollback, restore .version("
                        + before.since() + ")");
    }

    // Conflicts

    private void findMoves() {
        Map<String, List<Element>> byName = new HashMap<>();
        stored.elements().stream()
                .filter(Element::isNamed)
                .forEach(one -> byName.computeIfAbsent(nameInScope(one), name -> new ArrayList<>())
                        .add(one));
        for (Element now : release.elements()) {
            if (now.isNamed() && !hasName(stored, now.path(), now)) {
                byName.getOrDefault(nameInScope(now), List.of()).stream()
                        .filter(before -> !hasName(release, before.path(), now))
                        .filter(before -> !succeeds(now, before, stored) && !succeeds(before, now, release))
                        .findFirst()
                        .ifPresent(before ->
                                add(before, now.subject(), isOfPlainClass(now) ? PLAIN_FIELDS : moved(before, now)));
            }
        }
    }

    /** Finds the rules that only one side has in a version that both know. The move to a database brings other migrations. */
    private void findRules(Shape having, Shape lacking, String edit, Predicate<Element> counts) {
        boolean moves = stored.isOfMemory() != release.isOfMemory();
        for (Element one : having.elements()) {
            boolean differs = counts.test(one) && lacking.at(one.path()).isEmpty() && lacking.hasVersionOf(one);
            if (differs && !(moves && one.isMigration()) && !stored.hasRun(release)) {
                add(
                        one,
                        one.subject(),
                        "it was " + edit + " in a version that is in use, so replicas would apply the same log"
                                + " differently: restore that version, and put anything new after .version(NEXT)");
            }
        }
    }

    private static String nameInScope(Element one) {
        return one.path().substring(0, one.path().length() - one.place().length()) + " " + one.name();
    }

    private static boolean hasName(Shape shape, String path, Element named) {
        return shape.at(path).filter(one -> one.name().equals(named.name())).isPresent();
    }

    /** True if a later version has added an element with the name of one that it has renamed or removed. */
    private static boolean succeeds(Element later, Element earlier, Shape ofEarlier) {
        boolean isLater = later.kind() == Kind.FIELD || later.since() > earlier.since(); // Fields declare no version.
        return isLater && ofEarlier.at(later.path()).isEmpty();
    }

    private static String moved(Element before, Element now) {
        if (now.kind() == Kind.FIELD) {
            return "its data would go to " + now.name() + ", which was stored as " + before.place()
                    + ": correct @StoredAs";
        }
        if (now.kind() == Kind.CLASS) {
            return "it had number " + before.place() + ". Only numbers are stored: restore the number. A new class with"
                    + " the name of an old one needs a new version";
        }
        return now.noun() + " " + now.name() + " has moved from position " + before.place() + " to " + now.place()
                + ". Only positions are stored: restore the order, keep unused " + now.noun() + "s, and add new ones at"
                + " the end, with @Since";
    }

    private void compare(Element before, Element now) {
        if (now.kind() == Kind.INITIAL) {
            if (now.hasOtherValue(before) && release.hasOtherCode(now, stored) && !isSettled(now.field())) {
                add(before, now.subject(), retyped(before, now));
            }
        } else if (isOfPlainClass(now) && !before.name().equals(now.name())) {
            add(before, now.subject(), PLAIN_FIELDS);
        } else if (!before.isRetired() && !now.isRetired()) {
            conflict(before, now).ifPresent(edit -> add(before, now.subject(), edit));
        }
    }

    /** Such a field has its position from its name, so other names can exchange the values of two fields. */
    private boolean isOfPlainClass(Element now) {
        return now.kind() == Kind.COMPONENT
                && release.at(now.subject())
                        .filter(owner -> owner.type().equals(Element.PLAIN_CLASS))
                        .isPresent();
    }

    private static Optional<String> conflict(Element before, Element now) {
        boolean isOfOneType = TypeText.reads(now.type(), before.type()) || TypeText.reads(before.type(), now.type());
        if (before.kind() != now.kind() || !isOfOneType) {
            return Optional.of(retyped(before, now));
        }
        if (now.kind() != Kind.FIELD && !before.name().equals(now.name()) && before.since() != now.since()) {
            return Optional.of(now.noun() + " " + now.name() + " of version " + now.since() + " has replaced "
                    + before.name() + " of version " + before.since()
                    + ". A rename keeps the version; anything new needs"
                    + " a new " + (now.kind() == Kind.CLASS ? "number" : "position at the end"));
        }
        return Optional.empty();
    }

    private static String retyped(Element before, Element now) {
        String change = " has changed " + TypeText.change(before.type(), now.type()) + ": ";
        return switch (now.kind()) {
            case COMPONENT, CONSTANT -> "the type of " + now.noun() + " " + now.name() + change + NEW_COMPONENT;
            case RESULT -> "its result" + change + "restore it, and add a new command with a new number";
            case FIELD -> "its type" + change + "restore it, and add a field with a new name";
            case INITIAL ->
                now.isOrder()
                        ? "the order of its initial items has changed, and the log begins with them: restore it, and let a"
                                + " new command change it. Items from Set.of or Map.of have no fixed order"
                        : "its initial value has changed, and snapshots leave out a field that has this value: restore it,"
                                + " and let a new command set the new one. A value that differs between processes must be"
                                + " transient";
            case CLASS, PART -> "its encoding" + change + "restore it, and add a new class with a new number";
            case STATE ->
                "the format of snapshots" + change + (now.type().equals(Element.STORE) ? CONVERT : "restore it");
        };
    }

    // Losses

    private void findLosses(Predicate<Element> counts) {
        for (Element before : stored.elements()) {
            Optional<Element> now = release.at(before.path());
            if (now.isEmpty() && counts.test(before)) {
                missing(before).ifPresent(text -> add(before, before.subject(), text));
            } else if (now.filter(one -> isNarrower(one, before)).isPresent() && counts.test(before)) {
                add(before, before.subject(), retyped(before, now.get()));
            }
        }
    }

    private static boolean isNarrower(Element now, Element before) {
        return now.kind() != Kind.INITIAL
                && !now.isRetired()
                && !before.isRetired()
                && !TypeText.reads(now.type(), before.type());
    }

    /** A class may be removed, and a missing owner has a report of its own. */
    private Optional<String> missing(Element before) {
        String name = before.kind() == Kind.FIELD ? before.place() : before.name();
        return switch (before.kind()) {
            case COMPONENT, CONSTANT ->
                release.at(before.subject())
                        .filter(owner -> !owner.type().equals("codec"))
                        .map(owner ->
                                before.noun() + " " + name + " was removed, but stored data may contain it: keep it");
            case FIELD ->
                release.at(before.machine() + Element.STATE)
                        .filter(state -> state.type().equals("fields") && !stored.isConstant(before))
                        .map(state -> "it is missing, but snapshots may contain it. If it was renamed, mark it with"
                                + " @StoredAs(\"" + name + "\"). If it was removed, mark its class with @Retired(\""
                                + name
                                + "\")");
            case PART ->
                release.at(before.machine() + Element.STATE)
                        .map(state -> "it was removed, but snapshots may contain it: keep it");
            case CLASS, RESULT, STATE, INITIAL -> Optional.empty();
        };
    }

    // Reports

    private boolean isSettled(String subject) {
        return edits.containsKey(subject) || accepted.contains(subject);
    }

    private void add(Element before, String subject, String edit) {
        if (isSettled(subject)) {
            return;
        }
        String code = release.code(before, subject);
        if (release.accepts(code)) {
            accepted.add(subject);
        } else {
            edits.put(subject, release.at(subject).orElse(before).title() + ": " + edit + " (code " + code + ")");
        }
    }

    Set<String> accepted() {
        return accepted;
    }

    /** True if the release reads the stored data as it was written. */
    public boolean isEmpty() {
        return edits.isEmpty();
    }

    /** True if the member that has the stored shape accepts the edits, because it runs the later release. */
    public boolean areAcceptedByWriter() {
        return ofMember(release, stored).isEmpty();
    }

    /** Describes the edits in one line. */
    public String line() {
        return String.join(". ", edits.values());
    }

    /** Describes all edits and the way to accept them, in lines that follow a colon. */
    public String text() {
        return edits.values().stream().collect(Collectors.joining("\n- ", "\n- ", "\n"))
                + "If you are certain that an edit changes the meaning of no stored data, add .accepting(\"CODE\") to the"
                + " state machine.";
    }
}
