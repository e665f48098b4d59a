package io.quorate.testkit.sim;

import io.quorate.api.CommandFailedException;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.spi.support.Invariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Records what the clients of a {@link Shop} are told, and compares it with the state at the end. */
final class ShopHistory {
    /** The position that each acknowledged command has returned. */
    private final Map<String, Integer> acknowledged = new TreeMap<>();

    final Set<String> failed = new TreeSet<>();
    private final Set<String> dropped = new TreeSet<>();
    private final List<Read> reads = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    /** The length that the state has at least, by all answers to commands so far. */
    private int length;

    private record Read(String node, List<String> view) {}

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
                reads.add(new Read(node, view));
            }
        });
    }

    private void expect(boolean holds, String finding) {
        if (!holds) {
            findings.add(finding);
        }
    }

    /**
     * Compares all answers with the last state.
     *
     * @param late the nodes that have reported that they have applied a failed command. Their readers may have seen it
     */
    void check(List<String> last, Set<String> late) {
        acknowledged.forEach((name, position) ->
                expect(last.indexOf(name) == position, name + " was acknowledged at position " + position));
        for (String name : failed) {
            expect(!last.contains(name), name + " has failed, but is applied");
            expect(
                    !last.contains(name.substring(name.indexOf('+') + 1)),
                    name + " has failed, but its timer has fired");
        }
        expect(Collections.disjoint(dropped, last), "one of the dropped commands is applied: " + dropped);
        expect(Set.copyOf(last).size() == last.size() && !last.contains(Shop.HALF), "the state is not whole");
        for (Read read : reads) {
            boolean fits = read.view.size() <= last.size()
                    && last.subList(0, read.view.size()).equals(read.view);
            expect(fits || late.contains(read.node), read.node + " has shown " + read.view);
        }
        Invariant.check(findings.isEmpty(), () -> findings.get(0) + "; the last state is " + last);
    }
}
