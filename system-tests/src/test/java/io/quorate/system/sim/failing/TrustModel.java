package io.quorate.system.sim.failing;

import io.quorate.system.sim.failing.TrustState.Entry;
import io.quorate.system.sim.failing.TrustState.Health;
import io.quorate.system.sim.failing.TrustState.Node;
import io.quorate.system.sim.failing.TrustState.Process;
import io.quorate.system.sim.failing.TrustState.Threw;
import io.quorate.system.sim.failing.TrustState.Verdict;
import io.quorate.testsupport.model.Exploration.Model;
import io.quorate.testsupport.model.Exploration.Step;
import io.quorate.testsupport.model.Fingerprint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The rules by which trusted processes apply commands without a verdict, and by which a leader may still fail a command.
 *
 * <p>Three voters share a decided log with two commands. Any call of a command may throw, so a process may run any build, or be
 * nondeterministic. A process may ignore a verdict, because it has not received it yet. Two processes may die, and return as new
 * ones. Any running process may lead, and may name any running processes in a {@code Trust} entry. A fact may arrive after its
 * sender's death. {@link VerdictModel} covers how a verdict gets decided.
 */
final class TrustModel implements Model<TrustState> {
    static final int COMMANDS = 2;
    static final String CONTRADICTED = "a command has failed although a process has shown its success";
    static final String STUCK =
            "a command that throws everywhere gets no verdict, although all trusted processes serve";

    private static final int MORTAL_NODES = 2;

    enum Mistake {
        /** Unless a running process has applied the command. */
        A_MAJORITY_OF_THROWS_IS_ENOUGH,
        SILENT_PROCESSES_ARE_LEFT_OUT,
        A_RESTARTED_PROCESS_INHERITS_THE_TRUST,
        A_PROCESS_THAT_HAS_THROWN_IS_TRUSTED_AGAIN,
        A_THROW_AT_A_LATER_COMMAND_COUNTS,
        THE_NEWEST_LIST_COUNTS
    }

    /** What one call of a command does. */
    private enum Call {
        WORKS,
        THROWS
    }

    private final Set<Mistake> mistakes;
    private long stuckStates;

    /** Creates a model. With a mistake, it checks only safety. */
    TrustModel(Set<Mistake> mistakes) {
        this.mistakes = mistakes;
    }

    /** Returns the number of visited states that need an operator, because a trusted process is dead or degraded. */
    long stuckStates() {
        return stuckStates;
    }

    @Override
    public TrustState first() {
        return TrustState.first();
    }

    @Override
    public void write(TrustState state, Fingerprint out) {
        state.write(out);
    }

    @Override
    public List<Step<TrustState>> steps(TrustState state) {
        List<Step<TrustState>> steps = new ArrayList<>();
        if (state.log().size() < COMMANDS) {
            steps.add(new Step<>(() -> "a command is decided", () -> state.with(new Entry(Optional.empty()))));
            for (Set<Process> list : subsets(state.running())) {
                steps.add(new Step<>(
                        () -> "a command is decided after Trust" + list,
                        () -> state.with(new Entry(Optional.of(list)))));
            }
        }
        for (Node node : state.nodes()) {
            fault(state, node).ifPresent(steps::add);
            for (Call call : Call.values()) {
                steps.addAll(stepsOf(state, node, call));
            }
        }
        return steps;
    }

    private static List<Set<Process>> subsets(Set<Process> processes) {
        List<Set<Process>> subsets = new ArrayList<>(List.of(Set.of()));
        for (Process process : processes) {
            for (Set<Process> without : List.copyOf(subsets)) {
                Set<Process> with = new HashSet<>(without);
                with.add(process);
                subsets.add(with);
            }
        }
        return subsets;
    }

    private static Optional<Step<TrustState>> fault(TrustState state, Node node) {
        Process process = node.process();
        if (process.node() >= MORTAL_NODES || process.start() + 1 == Process.STARTS) {
            return Optional.empty();
        }
        return Optional.of(
                node.health() == Health.DEAD
                        ? step(node, "restarts", () -> state.with(Node.started(process.node(), process.start() + 1)))
                        : step(node, "dies", () -> state.with(node.killed())));
    }

    private static Step<TrustState> step(Node node, String action, Supplier<TrustState> next) {
        return new Step<>(() -> node.process() + " at command " + node.next() + " " + action, next);
    }

    /** Lists what a node can do, if a call of its next command ends in a given way. */
    private List<Step<TrustState>> stepsOf(TrustState state, Node node, Call call) {
        List<Step<TrustState>> steps = new ArrayList<>();
        if (node.health() != Health.SERVING) {
            return steps;
        }
        if (node.next() > state.firstOpen()) {
            steps.add(step(node, "leads, and logs a success that it has shown", () -> state.with(Verdict.APPLIED)));
        }
        if (state.hasVerdict(node.next())) {
            steps.add(followVerdict(state, node, call));
        }
        if (node.next() < state.log().size()) {
            applyAlone(state, node, call).or(() -> trial(state, node, call)).ifPresent(steps::add);
        }
        return steps;
    }

    private static Step<TrustState> followVerdict(TrustState state, Node node, Call call) {
        if (state.hasFailed(node.next())) {
            return step(node, "skips it", () -> state.with(node.advanced()));
        }
        return call == Call.WORKS
                ? step(node, "applies it after its verdict", () -> state.appliedBy(node))
                : step(node, "throws at a success, and is degraded", () -> state.with(node.degraded()));
    }

    /** Returns empty unless the process is trusted. */
    private Optional<Step<TrustState>> applyAlone(TrustState state, Node node, Call call) {
        Process own = node.process();
        Set<Process> trusted = state.trustedAt(node.next());
        Process first = new Process(own.node(), 0);
        boolean inherits = mistakes.contains(Mistake.A_RESTARTED_PROCESS_INHERITS_THE_TRUST) && trusted.contains(first);
        Process name = inherits ? first : own;
        if (!trusted.contains(name)
                || (state.hasThrown(own) && !mistakes.contains(Mistake.A_PROCESS_THAT_HAS_THROWN_IS_TRUSTED_AGAIN))) {
            return Optional.empty();
        }
        Supplier<TrustState> told =
                () -> state.with(new Threw(name, node.next())).with(new Threw(own, node.next()));
        return Optional.of(
                call == Call.WORKS
                        ? step(node, "applies it alone", () -> state.appliedBy(node))
                        : step(node, "throws, and tells so", told));
    }

    private Optional<Step<TrustState>> trial(TrustState state, Node node, Call call) {
        if (node.next() != state.firstOpen() || (call == Call.THROWS && !mayFail(state, node.next()))) {
            return Optional.empty();
        }
        Verdict verdict = call == Call.WORKS ? Verdict.APPLIED : Verdict.FAILED;
        return Optional.of(step(node, "leads, tries it, and logs " + verdict, () -> state.with(verdict)));
    }

    /** The rule that carries the safety: each process on the list in force has thrown at or before the command. */
    private boolean mayFail(TrustState state, int command) {
        Set<Process> threw = state.facts().stream()
                .filter(fact ->
                        fact.command() <= command || mistakes.contains(Mistake.A_THROW_AT_A_LATER_COMMAND_COUNTS))
                .map(Threw::process)
                .collect(Collectors.toSet());
        if (mistakes.contains(Mistake.A_MAJORITY_OF_THROWS_IS_ENOUGH)) {
            return state.isMajority(threw.stream().map(Process::node).distinct().count())
                    && state.nodes().stream().allMatch(node -> node.next() <= command);
        }
        int inForceAt =
                mistakes.contains(Mistake.THE_NEWEST_LIST_COUNTS) ? state.log().size() - 1 : command;
        Set<Process> needed = new HashSet<>(state.trustedAt(inForceAt));
        if (mistakes.contains(Mistake.SILENT_PROCESSES_ARE_LEFT_OUT)) {
            needed.retainAll(state.running());
        }
        return threw.containsAll(needed);
    }

    @Override
    public Optional<String> violation(TrustState before, TrustState state) {
        if (state.shown().stream().anyMatch(state::hasFailed)) {
            return Optional.of(CONTRADICTED);
        }
        if (!mistakes.isEmpty() || !needsVerdict(state) || getsVerdict(state)) {
            return Optional.empty();
        }
        stuckStates++;
        return state.serving().containsAll(state.trustedAt(state.firstOpen())) ? Optional.of(STUCK) : Optional.empty();
    }

    /** True if a majority serves, and nobody has shown a success of the first open command. */
    private static boolean needsVerdict(TrustState state) {
        return state.firstOpen() < state.log().size()
                && state.isMajority(state.serving().size())
                && !state.shown().contains(state.firstOpen());
    }

    /**
     * Lets the cluster go on by itself: the first open command throws, all others work, nothing dies, and the facts of dead
     * processes are lost. No such step disables another, so one order is enough.
     */
    private boolean getsVerdict(TrustState from) {
        int command = from.firstOpen();
        Optional<TrustState> state = Optional.of(from.withoutFactsOfDead());
        while (state.isPresent() && !state.get().hasVerdict(command)) {
            TrustState now = state.get();
            state = now.nodes().stream()
                    .flatMap(node -> stepsOf(now, node, node.next() == command ? Call.THROWS : Call.WORKS).stream())
                    .findFirst()
                    .map(step -> step.next().get());
        }
        return state.isPresent();
    }
}
