package io.quorate.system.sim.failing;

import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.Subscriber;
import io.quorate.spi.support.Invariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Records what the clients of a {@link Shop} are told, and compares it with the state at the end. */
final class ShopHistory {
    private static final Pattern THROWN =
            Pattern.compile("(?<!this trial )cannot handle (bug in the migration|[a-z0-9+]+)");
    private static final int MAX_FINDINGS = 5;

    /** The position that each acknowledged command has returned. */
    private final Map<String, Integer> acknowledged = new TreeMap<>();

    final Set<String> failed = new TreeSet<>();
    private final Set<String> dropped = new TreeSet<>();
    private final List<Read> reads = new ArrayList<>();
    private final Map<Long, List<String>> viewsByIndex = new TreeMap<>();
    private final List<Feed> feeds = new ArrayList<>();

    /** The lines at which replicas were degraded, each with one of these replicas. */
    private final Map<String, String> degradedAt = new TreeMap<>();

    private final Set<String> findings = new LinkedHashSet<>();

    /** The length that the state has at least, by all answers to commands so far. */
    private int length;

    /** Runs whenever a client is told that its command has failed. */
    Runnable atFailure = () -> {};

    private record Read(String reader, List<String> view) {}

    /** The commands that one subscription has delivered. */
    private record Feed(String reader, List<String> names) {}

    void proposed(String name, CompletableFuture<Outcome<Integer>> future) {
        int before = length;
        var unused = future.whenComplete((outcome, thrown) -> {
            if (outcome instanceof Outcome.Decided<Integer> decided) {
                applied(name, decided.result(), before);
            } else if (outcome instanceof Outcome.Dropped) {
                dropped.add(name);
            }
            threw(name, thrown);
        });
    }

    /** Notes a command of a session. A repetition must get the answer of the first attempt. */
    void proposedInSession(String name, CompletableFuture<Session.Answer<Integer>> future) {
        var unused = future.whenComplete((answer, thrown) -> {
            if (answer instanceof Session.Answer.Applied<Integer> applied) {
                applied(name, applied.result(), 0);
            }
            threw(name, thrown);
        });
    }

    private void applied(String name, int position, int before) {
        expect(position >= before, name + " has overtaken an acknowledged command");
        expect(acknowledged.getOrDefault(name, position) == position, name + " has two results");
        acknowledged.put(name, position);
        length = Math.max(length, position + 1);
    }

    private void threw(String name, Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        if (cause != null) {
            expect(
                    cause instanceof CommandFailedException failure
                            && failure.reason().endsWith("cannot handle " + name),
                    name + " has ended with " + cause);
            failed.add(name);
            atFailure.run();
        }
    }

    /** Notes a read. A linearizable one must see all commands that were acknowledged before. */
    void read(String node, boolean isLinearizable, CompletableFuture<Outcome<List<String>>> future) {
        int before = isLinearizable ? length : 0;
        var unused = future.whenComplete((outcome, thrown) -> {
            expect(thrown == null, "a read has ended with " + thrown);
            if (outcome instanceof Outcome.Decided<List<String>> decided) {
                List<String> view = decided.result();
                expect(!view.contains(Shop.HALF), node + " shows half a command: " + view);
                expect(view.size() >= before, node + " shows an outdated state: " + view);
                expect(view.indexOf("created") == 0, node + " shows a state before its first migration: " + view);
                expect(
                        viewsByIndex
                                .computeIfAbsent(decided.index(), index -> view)
                                .equals(view),
                        node + " shows another state at index " + decided.index() + ": " + view);
                reads.add(new Read((isLinearizable ? "a linearizable read on " : "a read on ") + node, view));
            }
        });
    }

    /** Notes what a subscriber gets. {@code behind} receives the index after which it can subscribe again. */
    Subscriber subscriber(String client, LongConsumer behind) {
        Feed feed = new Feed("a subscriber of " + client, new ArrayList<>());
        feeds.add(feed);
        return new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                feed.names.add(((Shop.Put) command).name());
            }

            @Override
            public void behind(long index) {
                behind.accept(index);
            }
        };
    }

    /** Notes a degraded replica. Its own release must have thrown at a command or migration that is in the last state. */
    void degraded(String node, String detail) {
        Matcher thrown = THROWN.matcher(detail);
        if (thrown.find()) {
            degradedAt.put(thrown.group(1).contains("migration") ? "migrated" : thrown.group(1), node);
        } else {
            findings.add(node + " is degraded, although its release has not thrown: " + detail);
        }
    }

    int degradations() {
        return degradedAt.size();
    }

    private void expect(boolean holds, String finding) {
        if (!holds) {
            findings.add(finding);
        }
    }

    /** Describes the contradictions so far, one in each line. It needs no last state, so it also explains a run that is stuck. */
    String findings() {
        Set<String> all = new LinkedHashSet<>();
        for (Read read : reads) {
            read.view.stream()
                    .filter(failed::contains)
                    .forEach(name -> all.add(name + " has failed, but " + read.reader + " has shown it"));
        }
        all.addAll(findings);
        return all.stream().limit(MAX_FINDINGS).map(line -> "\n  " + line).collect(Collectors.joining());
    }

    /** Compares all answers with the last state. */
    void check(List<String> last) {
        acknowledged.forEach((name, position) ->
                expect(last.indexOf(name) == position, name + " was acknowledged at position " + position));
        for (String name : failed) {
            expect(!last.contains(name), name + " has failed, but is applied");
            expect(
                    !last.contains(name.substring(name.indexOf('+') + 1)),
                    name + " has failed, but its timer has fired");
        }
        dropped.forEach(name -> expect(!last.contains(name), name + " was dropped, but is applied"));
        expect(Set.copyOf(last).size() == last.size() && !last.contains(Shop.HALF), "the state is not whole");
        for (Read read : reads) {
            if (Collections.indexOfSubList(last, read.view) != 0) {
                findings.add(read.reader + " has shown " + read.view);
            }
        }
        List<String> commands = new ArrayList<>(last);
        commands.removeAll(List.of("created", "migrated"));
        feeds.forEach(feed ->
                expect(Collections.indexOfSubList(commands, feed.names) >= 0, feed.reader + " got " + feed.names));
        degradedAt.forEach((line, node) ->
                expect(last.contains(line), node + " was degraded at " + line + ", which has no effect"));
        Invariant.check(findings.isEmpty(), () -> "the last state contradicts the history: " + last);
    }
}
