package io.quorate.system.sim.failing;

import static io.quorate.system.sim.failing.VerdictState.COMMAND;
import static io.quorate.system.sim.failing.VerdictState.DOUBTFUL;
import static io.quorate.system.sim.failing.VerdictState.FAILED;
import static io.quorate.system.sim.failing.VerdictState.HANGS;
import static io.quorate.system.sim.failing.VerdictState.NOBODY;
import static io.quorate.system.sim.failing.VerdictState.REFUSED;
import static io.quorate.system.sim.failing.VerdictState.WORKED;

import io.quorate.system.sim.failing.VerdictState.Health;
import io.quorate.system.sim.failing.VerdictState.Log;
import io.quorate.system.sim.failing.VerdictState.Node;
import io.quorate.system.sim.failing.VerdictState.Trial;
import io.quorate.testsupport.model.Exploration;
import io.quorate.testsupport.model.Exploration.Step;
import io.quorate.testsupport.model.Fingerprint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Three voters try two commands, and record the outcomes in the log. Each voter has its own log, which may lag or be
 * truncated, so verdicts arrive late or are lost.
 *
 * <p><b>Safety:</b> all histories that any replica ever shows are prefixes of each other, and each success in a verdict comes
 * from a trial on the same history. <b>Liveness:</b> from every state, if faults stop and timeouts expire in their order, all
 * replicas that are not degraded apply all commands. The operator helps only if a command hangs on all of them.
 *
 * <p>The model shares no code with the runtime. It leaves out the marker, snapshots, sessions and changes of the members.
 */
final class VerdictModel implements Exploration.Model<VerdictState> {
    static final String STUCK = "the cluster needs an operator";

    enum Fault {
        ELECTION,
        RESTART,
        DEATH,
        SKIP,
        REFUSAL
    }

    /**
     * The limits of an exploration.
     *
     * @param releases for each node, the outcomes of A and B in its release. A restart may bring the release of another node
     * @param flukes further outcomes that any try may have
     * @param faults the highest number of faults, which are of the given kinds
     */
    record Setting(List<String> releases, List<String> flukes, int faults, List<Fault> kinds) {}

    /** A rule that is left out on purpose. */
    enum Mistake {
        OPENS_THE_GATE_IN_A_TRIAL,
        COMMITS_A_TRIAL,
        CONFIRMS_UNDER_AN_UNDECIDED_VERDICT,
        FOLLOWS_AN_UNDECIDED_VERDICT,
        SERVES_AFTER_A_THROW_AT_A_SUCCESS,
        TRIES_DESPITE_AN_UNDECIDED_VERDICT,
        JUDGES_DESPITE_AN_UNDECIDED_VERDICT,
        REMEMBERS_THE_FAILURE_OF_A_JUDGED_ENTRY,
        EXPIRES_WITHOUT_A_REWIND,
        KEEPS_A_TRUNCATED_TRIAL,
        KEEPS_A_TRIAL_AT_A_FAILED_VERDICT,
        KEEPS_A_TRIAL_AT_A_REFUSAL,
        KEEPS_A_TRIAL_AT_A_TRUNCATED_REFUSAL,
        SKIPS_A_JUDGED_ENTRY,
        SKIPS_ANY_OPEN_ENTRY,
        REFUSES_A_JUDGED_ENTRY,
        NEVER_HANDS_OVER,
        HANDS_OVER_ONLY_TO_A_SUCCESS,
        HANDS_OVER_A_DOUBT_TO_ANY_TRIAL,
        LETS_A_DOUBT_EXPIRE,
        INTERRUPTS_ONLY_AT_A_FAILED_VERDICT
    }

    /** The time until a step happens if nothing disturbs it. The exploration also tries all other orders. */
    private enum Delay {
        /** Only the applier of one node changes, so the other steps can wait. This saves states. */
        NONE,
        MESSAGE,
        LATE_VERDICT,
        HANDOVER,
        EXPIRY,
        DOUBT,
        OPERATOR,
        /** A fault or a new command, which need not happen at all. */
        UNBOUNDED
    }

    private record Move(Delay delay, int node, String action, Supplier<VerdictState> next) {}

    private final Setting setting;
    private final Set<Mistake> mistakes;
    private final boolean checksLiveness;
    private final Set<VerdictState> live = new HashSet<>();

    VerdictModel(Setting setting, Set<Mistake> mistakes, boolean checksLiveness) {
        this.setting = setting;
        this.mistakes = mistakes;
        this.checksLiveness = checksLiveness;
    }

    @Override
    public VerdictState first() {
        Log empty = new Log("");
        List<Node> nodes = setting.releases.stream()
                .map(release -> Node.started(release, empty, ""))
                .toList();
        return new VerdictState(nodes, NOBODY, empty, "", "", 0);
    }

    @Override
    public List<Step<VerdictState>> steps(VerdictState state) {
        List<Move> moves = new Moves(state).list();
        // To save states, the second follower begins a trial only when all messages have arrived.
        if (IntStream.range(0, 3)
                        .anyMatch(n ->
                                n != state.leader() && state.node(n).trial().last() > 0)
                && moves.stream().anyMatch(move -> move.delay == Delay.MESSAGE)) {
            moves.removeIf(move -> move.delay == Delay.LATE_VERDICT);
        }
        return moves.stream()
                .map(move -> new Step<>(() -> "n" + (move.node + 1) + " " + move.action, move.next))
                .toList();
    }

    @Override
    public Optional<String> violation(VerdictState before, VerdictState state) {
        if (!state.violation().isEmpty()) {
            return Optional.of(state.violation());
        }
        return checksLiveness && !settles(state) ? Optional.of(STUCK) : Optional.empty();
    }

    /** Always takes the step with the shortest delay. Fails at a dead end and in a cycle. */
    private boolean settles(VerdictState start) {
        Set<VerdictState> path = new HashSet<>();
        VerdictState state = start.withFaults(setting.faults);
        while (state.violation().isEmpty() && !isSettled(state) && !live.contains(state)) {
            Optional<Move> move = new Moves(state)
                    .list().stream().filter(any -> any.delay != Delay.UNBOUNDED).min(Comparator.comparing(Move::delay));
            if (move.isEmpty() || (state != start && !path.add(state))) {
                return false;
            }
            state = move.get().next.get();
        }
        live.addAll(path);
        return true;
    }

    private static boolean isSettled(VerdictState state) {
        if (state.leader() == NOBODY) {
            return false;
        }
        int commands = state.node(state.leader()).log().commands().length();
        return state.nodes().stream()
                .filter(node -> node.health() != Health.DEGRADED && node.health() != Health.DEAD)
                .allMatch(node -> node.serves()
                        && node.applied().length() == 2 * commands
                        && (node.trial().equals(Trial.NONE) || node.trial().hasThrown()));
    }

    @Override
    public void write(VerdictState state, Fingerprint out) {
        state.write(out);
    }

    private boolean makes(Mistake mistake) {
        return mistakes.contains(mistake);
    }

    /** Gives a node another log. A trial that this makes void is interrupted, rewound and forgotten. */
    private Node receive(Node node, Log log, int decided) {
        int kept = 0;
        while (kept < node.log().size() && log.startsWith(node.log().first(kept + 1))) {
            kept++;
        }
        Node changed = node.holding(log, decided);
        Trial trial = node.trial();
        if (!voids(trial, node.log(), log, kept)) {
            return changed;
        }
        boolean goesOn = makes(Mistake.INTERRUPTS_ONLY_AT_A_FAILED_VERDICT)
                && trial.endsWith(HANGS)
                && !log.has(FAILED, trial.last(), 0);
        return (goesOn ? changed.in(Health.FORGOTTEN) : changed).trying(Trial.NONE);
    }

    private boolean voids(Trial trial, Log before, Log after, int kept) {
        boolean voids =
                before.first(kept).commands().length() < trial.last() && !makes(Mistake.KEEPS_A_TRUNCATED_TRIAL);
        for (int position = trial.first(); position <= trial.last(); position++) {
            voids |= after.has(FAILED, position, kept) && !makes(Mistake.KEEPS_A_TRIAL_AT_A_FAILED_VERDICT);
            voids |= after.has(REFUSED, position, kept) && !makes(Mistake.KEEPS_A_TRIAL_AT_A_REFUSAL);
            voids |= before.has(REFUSED, position, kept) && !makes(Mistake.KEEPS_A_TRIAL_AT_A_TRUNCATED_REFUSAL);
        }
        return voids;
    }

    /** Tries the next commands up to a position, or to the first one that does not work. */
    private static Trial run(Node node, int last, String release) {
        Trial trial = new Trial(node.applied().length() / 2 + 1, node.applied());
        do {
            char name = node.log().commands().charAt(trial.last());
            char outcome = node.log().has(REFUSED, trial.last() + 1, 0) ? REFUSED : release.charAt(name - 'A');
            trial = new Trial(trial.first(), trial.history() + name + outcome);
        } while (trial.hasWorked() && trial.last() < last);
        return trial;
    }

    /** The steps that are possible in one state. */
    private final class Moves {
        private final VerdictState state;
        private final List<Move> all = new ArrayList<>();

        Moves(VerdictState state) {
            this.state = state;
        }

        List<Move> list() {
            for (int n = 0; n < 3 && all.isEmpty(); n++) {
                obey(n, state.node(n));
            }
            if (!all.isEmpty()) {
                return all;
            }
            for (int n = 0; n < 3; n++) {
                Node node = state.node(n);
                if (node.health() != Health.DEAD) {
                    elect(n, node);
                    replicate(n, node);
                    begin(n, node);
                    expire(n, node);
                    crash(n, node);
                }
            }
            if (state.leader() != NOBODY) {
                Node leader = state.node(state.leader());
                propose(leader);
                judge(leader);
                handOver(leader);
                intervene(leader);
            }
            return all;
        }

        private void add(Delay delay, int n, String action, Supplier<VerdictState> next) {
            all.add(new Move(delay, n, action, next));
        }

        private void become(Delay delay, int n, String action, Node changed) {
            add(delay, n, action, () -> state.with(n, changed));
        }

        private void fault(Fault kind, int n, String action, Supplier<VerdictState> next) {
            if (state.faults() < setting.faults && setting.kinds.contains(kind)) {
                add(Delay.UNBOUNDED, n, action, () -> next.get().withFaults(state.faults() + 1));
            }
        }

        /** The node's own release comes first, because the check of liveness takes the first of equal steps. */
        private List<String> outcomes(Node node) {
            List<String> outcomes = new ArrayList<>(setting.flukes);
            outcomes.add(0, node.release());
            return outcomes;
        }

        /** Ends a trial that decided verdicts cover. Without a trial, applies what they cover. */
        private void obey(int n, Node node) {
            Trial trial = node.trial();
            Log log = makes(Mistake.CONFIRMS_UNDER_AN_UNDECIDED_VERDICT) ? node.log() : node.decided();
            boolean isCovered = trial.last() > 0 && trial.last() <= log.judged();
            if (isCovered && trial.hasWorked()) {
                become(Delay.NONE, n, "confirms", node.showing(trial.history()).trying(Trial.NONE));
            } else if (isCovered && trial.endsWith(HANGS)) {
                become(
                        Delay.NONE,
                        n,
                        "hangs in a success",
                        node.in(Health.DEGRADED).trying(Trial.NONE));
            } else if (isCovered && !makes(Mistake.REMEMBERS_THE_FAILURE_OF_A_JUDGED_ENTRY)) {
                become(Delay.NONE, n, "forgets its failure", node.trying(Trial.NONE));
            } else {
                follow(n, node);
            }
        }

        private void follow(int n, Node node) {
            Log log = makes(Mistake.FOLLOWS_AN_UNDECIDED_VERDICT) ? node.log() : node.decided();
            int at = node.applied().length();
            boolean isBusy = node.trial().last() > 0 && !node.trial().hasThrown();
            if (!node.serves() || isBusy || at >= 2 * log.judged()) {
                return;
            }
            String next = log.history().substring(at, at + 2);
            for (String release : outcomes(node)) {
                if (next.charAt(1) != WORKED || release.charAt(next.charAt(0) - 'A') == WORKED) {
                    become(Delay.NONE, n, "follows with " + next, node.showing(node.applied() + next));
                } else if (makes(Mistake.SERVES_AFTER_A_THROW_AT_A_SUCCESS)) {
                    become(Delay.NONE, n, "throws", node.showing(node.applied() + next.charAt(0) + FAILED));
                } else {
                    become(Delay.NONE, n, "is degraded", node.in(Health.DEGRADED));
                }
            }
        }

        /** A deposed leader that goes on appending is like one that has appended before, and has sent nothing. */
        private void elect(int n, Node node) {
            if (state.leader() == NOBODY && node.log().startsWith(state.decided())) {
                add(Delay.MESSAGE, n, "leads", () -> state.ledBy(n));
            } else if (n != state.leader() && node.log().startsWith(state.decided())) {
                fault(Fault.ELECTION, n, "deposes the leader", () -> state.ledBy(n));
            }
        }

        private void replicate(int n, Node node) {
            if (state.leader() == NOBODY || state.leader() == n) {
                return;
            }
            Node leader = state.node(state.leader());
            if (!node.log().equals(leader.log()) || node.known() < leader.known()) {
                add(Delay.MESSAGE, n, "catches up", () -> state.with(n, receive(node, leader.log(), leader.known())));
            }
            int next = leader.known() + 1;
            if (next <= leader.log().size()
                    && node.log().startsWith(leader.log().first(next))) {
                become(Delay.MESSAGE, state.leader(), "decides an entry", leader.holding(leader.log(), next));
            }
        }

        private void begin(int n, Node node) {
            boolean waits =
                    node.log().hasVerdictAfter(node.known()) && !makes(Mistake.TRIES_DESPITE_AN_UNDECIDED_VERDICT);
            if (!node.serves() || node.trial().last() > 0 || waits) {
                return;
            }
            Log log = n == state.leader() ? node.log() : node.decided();
            Delay delay = n == state.leader() ? Delay.MESSAGE : Delay.LATE_VERDICT;
            for (int last = log.commands().length(); 2 * last > node.applied().length(); last--) {
                for (String release : outcomes(node)) {
                    int end = last;
                    add(delay, n, "tries", () -> tried(n, run(node, end, release)));
                }
            }
        }

        private VerdictState tried(int n, Trial trial) {
            VerdictState next = state.with(n, state.node(n).trying(trial));
            return makes(Mistake.OPENS_THE_GATE_IN_A_TRIAL) && trial.hasWorked() ? next.showing(trial.history()) : next;
        }

        /** Only a trial that has worked expires. One that runs may be a long migration, and a failure blocks no read. */
        private void expire(int n, Node node) {
            Trial trial = node.trial();
            if (trial.hasWorked() || (trial.endsWith(DOUBTFUL) && makes(Mistake.LETS_A_DOUBT_EXPIRE))) {
                String history = makes(Mistake.EXPIRES_WITHOUT_A_REWIND) ? trial.history() : node.applied();
                become(
                        Delay.EXPIRY,
                        n,
                        "lets its trial expire",
                        node.showing(history).trying(Trial.NONE));
            }
        }

        /** A leader sends entries before they are on its own disk, so it can lose some that a follower has. */
        private void crash(int n, Node node) {
            if (state.faults() == setting.faults) {
                return;
            }
            VerdictState down = n == state.leader() ? state.ledBy(NOBODY) : state;
            boolean leaks = makes(Mistake.COMMITS_A_TRIAL) && node.trial().hasWorked();
            String stored = leaks ? node.trial().history() : node.applied();
            Log synced = n == state.leader() ? node.log().first(state.decided().size()) : node.log();
            for (String release : setting.releases) {
                for (Node started :
                        List.of(Node.started(release, node.log(), stored), Node.started(release, synced, ""))) {
                    fault(Fault.RESTART, n, "restarts with " + release, () -> down.with(n, started));
                }
            }
            if (state.nodes().stream().noneMatch(any -> any.health() == Health.DEAD)) {
                Node dead = Node.started("", new Log(""), "").in(Health.DEAD);
                fault(Fault.DEATH, n, "dies", () -> down.with(n, dead));
            }
        }

        /** B comes first only after a fault, so that it can take the place of a truncated A. */
        private void propose(Node leader) {
            String commands = leader.log().commands();
            for (String name : commands.isEmpty() && state.faults() == 0 ? List.of("A") : List.of("A", "B")) {
                if (!commands.contains(name)) {
                    add(Delay.UNBOUNDED, state.leader(), "appends " + name, () -> append(COMMAND, name));
                }
            }
        }

        private void judge(Node leader) {
            Trial trial = leader.trial();
            boolean waits =
                    leader.log().hasVerdictAfter(leader.known()) && !makes(Mistake.JUDGES_DESPITE_AN_UNDECIDED_VERDICT);
            if (!waits && trial.hasWorked() && !leader.log().has(WORKED, trial.last(), 0)) {
                add(Delay.MESSAGE, state.leader(), "appends applied", () -> append(WORKED, trial.last()));
            } else if (!waits && trial.hasThrown()) {
                Delay delay = trial.endsWith(DOUBTFUL) ? Delay.DOUBT : Delay.MESSAGE;
                add(delay, state.leader(), "appends failed", () -> append(FAILED, trial.last()));
            }
            int before = trial.last() - 1;
            if (!waits && before > leader.log().judged()) {
                add(Delay.MESSAGE, state.leader(), "judges before a long entry", () -> append(WORKED, before));
            }
        }

        private VerdictState append(char kind, Object subject) {
            Node leader = state.node(state.leader());
            Log log = leader.log().with(kind, subject);
            VerdictState next = state.with(state.leader(), receive(leader, log, 0));
            if (log.judged() > log.commands().length()) {
                return next.violating(VerdictState.UNTRIED);
            }
            String successes = log.history().substring(0, log.history().lastIndexOf(WORKED) + 1);
            boolean isTried = successes.length() <= 2 * leader.log().judged()
                    || leader.trial().history().startsWith(successes);
            return isTried ? next : next.violating(VerdictState.UNTRIED);
        }

        /** An outdated report leads to any other node, as {@link Fault#ELECTION} does. */
        private void handOver(Node leader) {
            boolean doubts = leader.trial().endsWith(DOUBTFUL) && !makes(Mistake.HANDS_OVER_A_DOUBT_TO_ANY_TRIAL);
            int position = doubts ? leader.trial().last() : leader.log().judged() + 1;
            boolean needsSuccess = doubts || makes(Mistake.HANDS_OVER_ONLY_TO_A_SUCCESS);
            for (int n = 0; n < 3 && !makes(Mistake.NEVER_HANDS_OVER); n++) {
                int successor = n;
                if (n != state.leader() && reports(state.node(n).trial(), position, needsSuccess)) {
                    add(
                            Delay.HANDOVER,
                            n,
                            "takes over",
                            () -> state.with(successor, receive(state.node(successor), leader.log(), leader.known()))
                                    .ledBy(successor));
                }
            }
        }

        private boolean reports(Trial trial, int position, boolean needsSuccess) {
            return !trial.endsWith(HANGS)
                    && (needsSuccess ? trial.outcome(position) == WORKED : position <= trial.last());
        }

        private void intervene(Node leader) {
            int open = leader.log().judged() + 1;
            for (int position = leader.log().commands().length(); position >= 1; position--) {
                int subject = position;
                if (maySkip(leader, position, open)) {
                    fault(Fault.SKIP, state.leader(), "skips " + position, () -> append(FAILED, subject));
                    if (allHang()) {
                        add(Delay.OPERATOR, state.leader(), "skips a hang", () -> append(FAILED, subject));
                    }
                }
                if ((position >= open || makes(Mistake.REFUSES_A_JUDGED_ENTRY))
                        && !leader.log().has(REFUSED, position, 0)) {
                    fault(Fault.REFUSAL, state.leader(), "refuses " + position, () -> append(REFUSED, subject));
                }
            }
        }

        private boolean maySkip(Node leader, int position, int open) {
            if (position < open) {
                return makes(Mistake.SKIPS_A_JUDGED_ENTRY);
            }
            return position == open || leader.trial().outcome(position) == HANGS || makes(Mistake.SKIPS_ANY_OPEN_ENTRY);
        }

        private boolean allHang() {
            return state.nodes().stream()
                    .filter(Node::serves)
                    .allMatch(node -> node.trial().endsWith(HANGS));
        }
    }
}
