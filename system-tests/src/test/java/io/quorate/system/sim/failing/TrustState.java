package io.quorate.system.sim.failing;

import io.quorate.testsupport.model.Fingerprint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A state of the {@link TrustModel}. Commands are numbered from 0.
 *
 * @param log the decided commands
 * @param verdicts the decided verdicts on the first commands
 * @param shown the commands whose success some process has shown to a client
 * @param facts all that processes have told, including those that have died since
 */
record TrustState(List<Entry> log, List<Verdict> verdicts, List<Node> nodes, Set<Integer> shown, Set<Threw> facts) {
    enum Verdict {
        APPLIED,
        FAILED
    }

    enum Health {
        SERVING,
        DEGRADED,
        DEAD
    }

    /** One start of a node. */
    record Process(int node, int start) {
        static final int STARTS = 2;

        int number() {
            return node * STARTS + start;
        }

        @Override
        public String toString() {
            return "n" + (node + 1) + "'".repeat(start);
        }
    }

    /** A command, with the list of the {@code Trust} entry directly before it, if there is one. */
    record Entry(Optional<Set<Process>> trust) {}

    /** The fact that a trusted process has thrown at a command. */
    record Threw(Process process, int command) {}

    /** A node's newest process, and the command that it applies next. */
    record Node(Process process, Health health, int next) {
        static Node started(int node, int start) {
            return new Node(new Process(node, start), Health.SERVING, 0);
        }

        Node advanced() {
            return new Node(process, health, next + 1);
        }

        Node degraded() {
            return new Node(process, Health.DEGRADED, next);
        }

        Node killed() {
            return new Node(process, Health.DEAD, 0);
        }
    }

    /** Returns a cluster whose first command follows a {@code Trust} entry with all nodes. */
    static TrustState first() {
        List<Node> nodes = List.of(Node.started(0, 0), Node.started(1, 0), Node.started(2, 0));
        TrustState empty = new TrustState(List.of(), List.of(), nodes, Set.of(), Set.of());
        return empty.with(new Entry(Optional.of(empty.running())));
    }

    /** Returns the list in force at a command. A failed command empties it. */
    Set<Process> trustedAt(int command) {
        return log.get(command).trust.orElseGet(() -> hasFailed(command - 1) ? Set.of() : trustedAt(command - 1));
    }

    boolean hasVerdict(int command) {
        return command < verdicts.size();
    }

    boolean hasFailed(int command) {
        return hasVerdict(command) && verdicts.get(command) == Verdict.FAILED;
    }

    /** Returns the first command without a verdict, which need not be in the log yet. */
    int firstOpen() {
        return verdicts.size();
    }

    boolean hasThrown(Process process) {
        return facts.stream().anyMatch(fact -> fact.process.equals(process));
    }

    Set<Process> running() {
        return processes(node -> node.health != Health.DEAD);
    }

    Set<Process> serving() {
        return processes(node -> node.health == Health.SERVING);
    }

    boolean isMajority(long count) {
        return count > nodes.size() / 2;
    }

    private Set<Process> processes(Predicate<Node> condition) {
        return nodes.stream().filter(condition).map(Node::process).collect(Collectors.toUnmodifiableSet());
    }

    TrustState with(Entry entry) {
        return new TrustState(appended(log, entry), verdicts, nodes, shown, facts);
    }

    TrustState with(Verdict verdict) {
        return new TrustState(log, appended(verdicts, verdict), nodes, shown, facts);
    }

    TrustState with(Node node) {
        List<Node> changed = new ArrayList<>(nodes);
        changed.set(node.process.node, node);
        return new TrustState(log, verdicts, List.copyOf(changed), shown, facts);
    }

    TrustState with(Threw fact) {
        return new TrustState(log, verdicts, nodes, shown, added(facts, fact));
    }

    /** Lets a node apply its next command, and show the result. */
    TrustState appliedBy(Node node) {
        return new TrustState(log, verdicts, nodes, added(shown, node.next), facts).with(node.advanced());
    }

    TrustState withoutFactsOfDead() {
        Set<Threw> told = new HashSet<>(facts);
        told.removeIf(fact -> !running().contains(fact.process));
        return new TrustState(log, verdicts, nodes, shown, told);
    }

    private static <T> List<T> appended(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    private static <T> Set<T> added(Set<T> set, T element) {
        Set<T> larger = new HashSet<>(set);
        larger.add(element);
        return Collections.unmodifiableSet(larger);
    }

    void write(Fingerprint out) {
        out.add(log.size()).add(verdicts.size());
        log.forEach(entry -> out.add(entry.trust
                .map(list -> bits(list.stream().map(Process::number)))
                .orElse(-1L)));
        verdicts.forEach(verdict -> out.add(verdict.ordinal()));
        nodes.forEach(
                node -> out.add(node.process.start).add(node.health.ordinal()).add(node.next));
        out.add(bits(shown.stream()));
        out.add(bits(facts.stream().map(fact -> fact.process.number() * TrustModel.COMMANDS + fact.command)));
    }

    private static long bits(Stream<Integer> numbers) {
        return numbers.mapToLong(number -> 1L << number).sum();
    }
}
