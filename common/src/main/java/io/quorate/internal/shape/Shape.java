package io.quorate.internal.shape;

import io.quorate.spi.MalformedException;
import io.quorate.spi.logging.ForeignText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The types of one release of an application, or those that a directory remembers. Immutable. */
public final class Shape {
    /** The shape of a directory that remembers nothing. */
    public static final Shape NONE = of(List.of(), Set.of());

    private static final int VERSION = 1;
    private static final String HEAD = "quorate types ";
    private static final String ACCEPTED = "accepted ";
    private static final String RAN = "ran ";
    /**
     * Ends the fingerprint of a release whose state is in a database. The inspection of the file storage looks for it at the
     * end of {@link #text}, because such a log needs no snapshot. Other members never get it.
     */
    private static final String WITH_STORE = " with-store";
    /** The number of releases to which a directory can return. */
    private static final int MAX_RELEASES = 64;

    private final Map<String, Element> elements = new LinkedHashMap<>();
    private final Map<String, List<Element>> bySubject = new HashMap<>();
    private final SortedSet<String> accepted;
    /** The fingerprints of the releases that the directory has run, the newest one last. */
    private final List<String> releases;

    /** True for the shape of a release with a store, even if its elements describe the state that it converts. */
    private final boolean hasStore;

    private Shape(Collection<Element> all, Set<String> accepted, List<String> releases) {
        this(all, accepted, releases, false);
    }

    private Shape(Collection<Element> all, Set<String> accepted, List<String> releases, boolean hasStore) {
        this.hasStore = hasStore;
        for (Element one : all) {
            elements.put(one.path(), one);
            bySubject
                    .computeIfAbsent(one.subject(), subject -> new ArrayList<>())
                    .add(one);
        }
        this.accepted = new TreeSet<>(accepted);
        this.releases = List.copyOf(releases);
    }

    /**
     * Creates the shape of a release.
     *
     * @param accepted the codes of the changes that it accepts
     */
    public static Shape of(List<Element> elements, Set<String> accepted) {
        Set<String> words = new TreeSet<>();
        accepted.forEach(code -> words.add(Element.word(code.strip())));
        return new Shape(elements, words, List.of());
    }

    /** Returns this shape for a release whose state is in a database. */
    public Shape withStore() {
        return new Shape(elements(), accepted, releases, true);
    }

    /**
     * Reads the result of {@link #text}, also with other line ends, a byte order mark or empty lines.
     *
     * @throws MalformedException if the text is no shape, or has a newer format
     */
    public static Shape parse(String text) {
        List<String> lines = text.replace("\uFEFF", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        String head = lines.isEmpty() ? "" : lines.get(0);
        if (!head.equals(HEAD + VERSION)) {
            throw new MalformedException("the first line is '" + ForeignText.line(head)
                    + "', but this release of Quorate" + " reads only '" + HEAD + VERSION + "'");
        }
        List<Element> elements = new ArrayList<>();
        Set<String> accepted = new TreeSet<>();
        List<String> releases = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            if (line.startsWith(ACCEPTED)) {
                accepted.add(line.substring(ACCEPTED.length()));
            } else if (line.startsWith(RAN)) {
                releases.add(line.substring(RAN.length()));
            } else {
                elements.add(Element.parse(line));
            }
        }
        return new Shape(elements, accepted, releases);
    }

    /** Returns the stored form. */
    public String text() {
        StringBuilder text = new StringBuilder(sharedText());
        releases.forEach(one -> text.append(RAN).append(one).append('\n'));
        return text.toString();
    }

    /** Returns the text without the history of the directory, so that it is equal on members with the same types. */
    public String sharedText() {
        StringBuilder text = new StringBuilder(HEAD + VERSION + "\n");
        elements.values().forEach(one -> text.append(one.line()).append('\n'));
        accepted.forEach(code -> text.append(ACCEPTED).append(code).append('\n'));
        return text.toString();
    }

    Collection<Element> elements() {
        return elements.values();
    }

    /** Returns the names of the commands in stored types, also those of parts, in alphabetical order. */
    public List<String> commands() {
        return elements().stream()
                .filter(one -> one.kind() == Element.Kind.CLASS
                        && at(one.path() + ".result").isPresent())
                .map(Element::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** Finds the element with a path. */
    public Optional<Element> at(String path) {
        return Optional.ofNullable(elements.get(path));
    }

    /** Returns the first version for which any of these releases calls {@code failingAlone()}. */
    public OptionalInt failsAloneFrom() {
        return elements().stream()
                .filter(Element::isFailingAlone)
                .mapToInt(Element::since)
                .min();
    }

    /**
     * Returns the shape of this release with the {@code failingAlone()} of earlier ones. A release may drop the call, but the old part of
     * its log keeps that rule, and members with Quorate 0.10.0 refuse a shape without it.
     */
    public Shape inheriting(Shape earlier) {
        List<Element> all = new ArrayList<>(elements());
        earlier.elements().stream()
                .filter(one -> one.isFailingAlone()
                        && hasVersionOf(one)
                        && at(one.path()).isEmpty())
                .forEach(all::add);
        return new Shape(all, accepted, releases, hasStore);
    }

    /** True unless something shows a database. The elements of a release that converts describe the state in memory. */
    boolean isOfMemory() {
        return !hasStore
                && releases.stream().noneMatch(one -> one.endsWith(WITH_STORE))
                && elements().stream()
                        .noneMatch(one -> (one.isRule() && one.name().startsWith(Element.OF_STORE))
                                || (one.path().equals(Element.STATE)
                                        && one.type().equals(Element.STORE)));
    }

    /** True if this release has the version that has added an element, so that it is no earlier release. */
    boolean hasVersionOf(Element one) {
        return at(one.machine() + Element.STATE)
                .filter(state -> state.since() >= one.since())
                .isPresent();
    }

    /**
     * True if the code that gives a field an initial value differs from that in an earlier shape, as far as both tell. For a value
     * from a clock or a setting, only the class of the field counts. For an order that may differ in each process, no code does.
     */
    boolean hasOtherCode(Element initial, Shape earlier) {
        boolean hasOtherClass =
                earlier.at(initial.path()).filter(initial::hasOtherSource).isPresent();
        if (initial.isShuffled() || initial.since() == Element.FROM_OUTSIDE) {
            return hasOtherClass && !initial.isShuffled();
        }
        String path = initial.machine() + Element.STATE + Element.CODE;
        Optional<Element> before = earlier.at(path);
        return hasOtherClass || (before.isPresent() && at(path).isPresent() && !at(path).equals(before));
    }

    /** True if the last release had a class. A release lists its classes before its state, and {@link #with} appends others. */
    boolean hadLast(Element type) {
        return elements().stream()
                .takeWhile(one -> !one.path().equals(type.machine() + Element.STATE))
                .anyMatch(type::equals);
    }

    /** True for a field that no snapshot contains, because no command could change it. */
    boolean isConstant(Element field) {
        return at(field.path() + Element.INITIAL)
                .filter(Element::wasAlwaysConstant)
                .isPresent();
    }

    /**
     * Returns the code of an edit, which leads from a stored element to the form that a subject has in this release. That of
     * an initial value stands for all its values, because these may differ in each process.
     */
    String code(Element before, String subject) {
        StringBuilder text = new StringBuilder(subject);
        if (before.kind() != Element.Kind.INITIAL) {
            Stream.concat(Stream.of(before), bySubject.getOrDefault(subject, List.of()).stream())
                    .forEach(one -> text.append(String.join(" ", "", one.path(), one.name(), one.type())));
        }
        return checksum(text.toString());
    }

    boolean accepts(String code) {
        return accepted.contains(code);
    }

    /** Returns this shape as every compiler would give it. Then each change of an initial value counts as an edit. */
    public Shape withoutCode() {
        List<Element> all = elements().stream()
                .filter(one -> !one.isCode())
                .map(Element::withoutCode)
                .toList();
        return new Shape(all, accepted, releases, hasStore);
    }

    /** Leaves out the initial values, so that it is the same in all processes of a release. */
    private String fingerprint() {
        String types = checksum(elements().stream()
                .filter(one -> one.kind() != Element.Kind.INITIAL)
                .map(Element::line)
                .collect(Collectors.joining("\n")));
        return hasStore ? types + WITH_STORE : types;
    }

    private static String checksum(String text) {
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return String.format(Locale.ROOT, "%08x", sum.getValue());
    }

    /** True if the directory with this shape has run a release with exactly these types. */
    public boolean hasRun(Shape release) {
        return releases.contains(release.fingerprint());
    }

    /** Returns what the directory with this shape remembers once it runs a release that fits it. */
    public Shape running(Shape release) {
        String fingerprint = release.fingerprint();
        List<String> all = new ArrayList<>(releases);
        all.remove(fingerprint);
        all.add(fingerprint);
        List<String> newest = all.subList(Math.max(0, all.size() - MAX_RELEASES), all.size());
        return new Shape(release.with(this, release).elements(), release.accepted, newest);
    }

    /**
     * Adds the elements of a shape that fits this one. The names of this one stay.
     *
     * @param release the forms whose edit it accepts are not added
     */
    public Shape with(Shape other, Shape release) {
        Set<String> replaced = release.accepted.isEmpty()
                ? Set.of()
                : ShapeEdits.ofSuccessor(other, release).accepted();
        Map<String, Element> all = new LinkedHashMap<>(elements);
        for (Element one : other.elements()) {
            if (!replaced.contains(one.subject())) {
                all.merge(one.path(), one, Element::after);
            }
        }
        return new Shape(all.values(), accepted, releases);
    }
}
