package io.quorate.coordination;

import io.quorate.coordination.PrefixQueries.Changes;
import io.quorate.coordination.PrefixQueries.Page;
import io.quorate.coordination.PrefixQueries.PrefixChange;
import io.quorate.coordination.PrefixQueries.PrefixPage;
import io.quorate.coordination.VersionedMap.Versioned;
import io.quorate.coordination.WatchedEntries.Origin;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Waits until the entries with a prefix differ from the known ones. It downloads the newer entries, oldest first. If it then has more
 * entries than the cluster, it also asks which versions still exist. The result is exactly the state of the last answer.
 *
 * <p>Each such answer costs the node a scan of the whole prefix, so a first download lists the entries by name instead. It notes the highest
 * version beforehand: any entry that is written during the listing has a higher one, and arrives afterwards as a change.
 *
 * @param <E> a value with its version, or a fencing number
 */
final class PrefixWatch<E> extends RetriedWatch<Page, Map<String, E>> {
    /** Each result costs the node a scan and the client a copy, so a loop pauses for a millisecond per so many entries. */
    private static final int ENTRIES_PER_MILLI = 10;

    /** A client without the right to write learns the fencing numbers after the next renewal of any lease. */
    private static final long REFUSED_MILLIS = 1_000;

    private static final int ANY_COUNT = -1;

    /** Up to this number of entries, scans are cheaper than the round trips of a listing. */
    private static final int FEW_ENTRIES = 100;

    private final ScopedReader<E> reader;
    private final Map<String, E> known;
    private final BiPredicate<E, E> isSame;

    private SortedMap<String, Versioned<E>> entries = new TreeMap<>();
    private long newest;
    private boolean continuesKnown;

    PrefixWatch(ScopedReader<E> reader, Map<String, E> known, BiPredicate<E, E> isSame) {
        super(reader.owner(), emptyPage(reader), emptyPage(reader));
        this.reader = reader;
        this.known = known instanceof WatchedEntries ? known : Map.copyOf(known);
        this.isSame = isSame;
    }

    private static PrefixPage emptyPage(ScopedReader<?> reader) {
        return new PrefixPage(reader.scope(), Optional.empty(), 0);
    }

    @Override
    void follow() {
        if (known instanceof WatchedEntries<E> previous && previous.isFrom(reader)) {
            continuesKnown = true;
            entries = previous.entries;
            newest = previous.origin.newest();
            long elapsed = owner.thread().millis() - previous.origin.millis();
            afterPause(entries.size() / ENTRIES_PER_MILLI - elapsed, () -> ask(entries.size(), false));
        } else {
            downloadAll();
        }
    }

    private void downloadAll() {
        continuesKnown = false;
        entries = new TreeMap<>();
        askForVersions(Long.MAX_VALUE, all -> {
            if (all.count() <= FEW_ENTRIES) {
                newest = 0;
                ask(ANY_COUNT, false);
            } else {
                newest = Arrays.stream(all.unchanged().orElseThrow()).max().orElseThrow();
                list(Optional.empty());
            }
        });
    }

    private void list(Optional<String> last) {
        after(client.watch(new PrefixPage(reader.scope(), last, PrefixQueries.MAX_PAGE_ENTRIES)), page -> {
            if (revealsFencingNumbers(page)) {
                return;
            }
            int before = entries.size();
            add(page, newest);
            Optional<String> end = page.entries().keySet().stream().max(String::compareTo);
            if (entries.size() > before) {
                list(end);
            } else { // A writer that keeps appending keys can prevent an empty page.
                askForVersions(newest, changes -> {
                    if (end.isEmpty()
                            || changes.unchanged().filter(this::hasAll).isPresent()) {
                        received(changes);
                    } else {
                        list(end);
                    }
                });
            }
        });
    }

    private boolean hasAll(long[] versions) {
        Set<Long> listed = entries.values().stream().map(Versioned::version).collect(Collectors.toSet());
        return Arrays.stream(versions).allMatch(listed::contains);
    }

    private void askForVersions(long upTo, Consumer<Changes> next) {
        after(client.watch(new PrefixChange(reader.scope(), upTo, ANY_COUNT, true)), next);
    }

    private void ask(int count, boolean wantsUnchanged) {
        after(client.watch(new PrefixChange(reader.scope(), newest, count, wantsUnchanged)), this::received);
    }

    /** Returns true if a page cannot be decoded yet, so that the watch begins again. */
    private boolean revealsFencingNumbers(Page page) {
        boolean areMissing = page.lacksFencingNumbers(reader.scope());
        if (areMissing) {
            after(
                    reader.revealFencingNumbers(),
                    outcome -> afterPause(Refusals.isUnmarked(outcome) ? REFUSED_MILLIS : 0, this::retry));
        }
        return areMissing;
    }

    private void received(Changes changes) {
        if (revealsFencingNumbers(changes.newer())) {
            return;
        }
        merge(changes);
        if (!changes.hasMore() && entries.size() < changes.count()) {
            downloadAll(); // A wrapper around the client has hidden a loss of history.
        } else if (changes.hasMore() || entries.size() != changes.count()) {
            ask(ANY_COUNT, !changes.hasMore());
        } else if (isKnown()) {
            ask(entries.size(), false);
        } else {
            Origin origin = new Origin(
                    owner, reader.scope(), history(), newest, owner.thread().millis());
            result.complete(new WatchedEntries<>(entries, origin));
        }
    }

    private void merge(Changes changes) {
        entries = new TreeMap<>(entries); // The previous result must not change.
        changes.unchanged().ifPresent(versions -> {
            Arrays.sort(versions);
            entries.values().removeIf(entry -> Arrays.binarySearch(versions, entry.version()) < 0);
        });
        add(changes.newer(), Long.MAX_VALUE);
    }

    private void add(Page page, long upTo) {
        page.entries().forEach((name, item) -> {
            if (item.version() <= upTo) {
                entries.put(name, new Versioned<>(item.version(), reader.decode(name, item, page)));
                newest = Math.max(newest, item.version());
            }
        });
    }

    private boolean isKnown() {
        if (known instanceof WatchedEntries<E> previous
                && previous.origin.history().isLost()) {
            return false; // The caller needs a result from which its next call can continue.
        } else if (known instanceof WatchedEntries<E> previous && continuesKnown) {
            return known.size() == entries.size()
                    && entries.values().stream().allMatch(entry -> entry.version() <= previous.origin.newest());
        }
        return known.keySet().equals(entries.keySet())
                && entries.entrySet().stream()
                        .allMatch(entry -> isSame.test(entry.getValue().value(), known.get(entry.getKey())));
    }
}
