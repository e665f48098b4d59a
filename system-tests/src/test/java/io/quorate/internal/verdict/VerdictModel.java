package io.quorate.internal.verdict;

import static io.quorate.internal.verdict.VerdictState.NODES;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.verdict.VerdictState.Entry;
import io.quorate.internal.verdict.VerdictState.Kind;
import io.quorate.internal.verdict.VerdictState.Node;
import io.quorate.internal.verdict.VerdictState.Phase;
import io.quorate.internal.verdict.VerdictState.Reports;
import io.quorate.internal.wire.RuntimeMessage.Stopped;
import io.quorate.internal.wire.RuntimeMessage.Threw;
import io.quorate.spi.Origin;
import io.quorate.testkit.model.Exploration;
import io.quorate.testkit.model.Exploration.Step;
import io.quorate.testkit.model.Fingerprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three replicas meet a decided command that throws in one release, and succeeds in the other. A second command may follow,
 * from any origin. One replica may close, the leader may change once, and a leader that crashes may lose the undecided end of
 * its log. A restart brings either release, and either the last state or an empty one.
 *
 * <p>The real {@link Jury} decides about the verdict <em>failed</em>. Waiting is left out, because it only removes
 * histories: there is no {@link LookAhead}, and no patience for other members. So are {@code admin skip}, sessions, timers and
 * changes of the members.
 */
final class VerdictModel implements Exploration.Model<VerdictState> {
    static final String CONTRADICTED = "an answer is contradicted";
    static final String PASSED = "a replica has passed a contrary verdict";
    static final String NONE_RIGHT = "no replica is right";
    static final String TWO_VERDICTS = "the log has contrary verdicts";

    /** A deliberate mistake, with the invariant that it violates first. */
    enum Mistake {
        ASKS_NO_ORIGIN(CONTRADICTED),
        ASKS_ONLY_THE_ORIGIN_OF_THE_ENTRY(CONTRADICTED),
        ACCEPTS_THE_REPORT_OF_A_LATER_START(CONTRADICTED),
        ACCEPTS_EVERY_REPORT_OF_A_CLOSE(CONTRADICTED),
        OMITS_THE_CHECK_AT_THE_VERDICT(PASSED),
        APPLIES_DESPITE_AN_UNDECIDED_VERDICT(NONE_RIGHT),
        JUDGES_DESPITE_AN_UNDECIDED_VERDICT(TWO_VERDICTS);

        final String violation;

        Mistake(String violation) {
            this.violation = violation;
        }
    }

    private static final Configuration MEMBERS = Configuration.genesis(
            "raft",
            IntStream.range(0, NODES)
                    .mapToObj(node -> new Member(id(node), new UUID(0, node + 1), "host:" + (node + 1)))
                    .toList());

    private record Question(Reports reports, Set<Integer> origins) {}

    private final int restarts;
    private final Set<Mistake> mistakes;
    private final boolean excusesOrphans;
    private final Map<Question, Boolean> answers = new HashMap<>();

    /**
     * Creates a model.
     *
     * @param restarts the number of restarts, at most 2
     * @param excusesOrphans true if no replica has to be right once {@link VerdictState#hasOrphan} holds
     */
    VerdictModel(int restarts, Set<Mistake> mistakes, boolean excusesOrphans) {
        this.restarts = restarts;
        this.mistakes = mistakes;
        this.excusesOrphans = excusesOrphans;
    }

    private static NodeId id(int node) {
        return NodeId.of("n" + (node + 1));
    }

    private static Origin origin(int origin) {
        return new Origin(id(origin % NODES), origin / NODES + 1);
    }

    @Override
    public VerdictState first() {
        return new VerdictState();
    }

    /** Collects the steps that are possible in a state. */
    private record Steps(VerdictState state, List<Step<VerdictState>> all) {
        void add(int node, String action, Consumer<VerdictState> change) {
            all.add(new Step<>(() -> id(node) + " " + action, () -> {
                VerdictState next = new VerdictState(state);
                change.accept(next);
                return next;
            }));
        }

        void become(int node, String action, Node changed) {
            add(node, action, next -> next.nodes[node] = changed);
        }
    }

    @Override
    public List<Step<VerdictState>> steps(VerdictState state) {
        Steps steps = new Steps(state, new ArrayList<>());
        if (state.log.isEmpty()) { // The two followers are alike.
            steps.add(0, "proposes the first command", next -> next.append(Kind.COMMAND, 0));
            steps.add(1, "proposes the first command", next -> next.append(Kind.COMMAND, 1));
            return steps.all;
        }
        if (state.decided < state.log.size()) {
            steps.add(state.leader, "decides an entry", next -> next.decided++);
        }
        judge(steps, state);
        for (int node = 0; node < NODES; node++) {
            changeLeader(steps, state, node);
            restart(steps, state, node);
            if (state.nodes[node].phase() != Phase.STOPPED) {
                serve(steps, state, node);
                apply(steps, state, node);
            }
        }
        return steps.all;
    }

    private void changeLeader(Steps steps, VerdictState state, int node) {
        int old = state.leader;
        if (node == old || state.hasChangedLeader || state.firstVerdict() <= state.decided) {
            return;
        }
        for (int length = state.decided; length <= state.log.size(); length++) {
            int kept = length;
            steps.add(node, "leads, with a log of " + kept, next -> next.lead(node, kept));
        }
        // A leader sends entries before they are on its own disk.
        if (state.restarts() < restarts && state.nodes[old].hasVerdict()) {
            steps.add(node, "leads, because the leader crashes and loses the end of its log", next -> {
                next.nodes[old] = state.nodes[old].restarted(true).holding(false);
                next.lead(node, state.log.size());
                next.hasOrphan = true;
            });
        }
    }

    /** A replica that runs and keeps its state could do nothing new after a restart. */
    private void restart(Steps steps, VerdictState state, int node) {
        Node replica = state.nodes[node];
        if (state.restarts() < restarts) {
            if (replica.phase() != Phase.RUNS) {
                steps.become(node, "restarts with its state", replica.restarted(true));
            }
            if (replica.applied() > 0) {
                steps.become(node, "restarts with an empty state", replica.restarted(false));
            }
        }
    }

    /** A command behind the verdict is left out, because its origin must pass the verdict to answer it. */
    private void serve(Steps steps, VerdictState state, int node) {
        if (state.log.size() == 1) {
            steps.add(node, "proposes the second command", next -> next.append(Kind.COMMAND, state.origin(node)));
        }
        if (mayClose(state, node)) {
            steps.add(node, "closes", next -> next.close(node));
        }
    }

    /** The report of a close matters only for the origin of a command, and only before a verdict. */
    private static boolean mayClose(VerdictState state, int node) {
        return state.reports.closed() < 0
                && state.firstVerdict() > state.log.size()
                && state.log.contains(new Entry(Kind.COMMAND, state.origin(node)));
    }

    private void apply(Steps steps, VerdictState state, int node) {
        Node replica = state.nodes[node];
        if (replica.applied() == 0) {
            applyFirst(steps, state, node);
        } else if (replica.applied() < state.decided) {
            boolean isLate = state.entry(replica.applied() + 1).kind() == Kind.FAILED && !replica.skipped();
            if (isLate && !mistakes.contains(Mistake.OMITS_THE_CHECK_AT_THE_VERDICT)) {
                steps.become(node, "is degraded at the verdict", replica.in(Phase.STOPPED));
            } else {
                steps.add(node, "applies an entry", next -> next.pass(node, replica.skipped()));
            }
        }
    }

    /** A start tries the command once before a verdict, so this is where its release shows. */
    private void applyFirst(Steps steps, VerdictState state, int node) {
        Node replica = state.nodes[node];
        boolean isDecided = state.firstVerdict() <= state.decided;
        if (isDecided) {
            boolean hasFailed = state.entry(state.firstVerdict()).kind() == Kind.FAILED;
            steps.add(node, "follows the verdict", next -> next.pass(node, hasFailed));
        }
        boolean overlooks = !isDecided && mistakes.contains(Mistake.APPLIES_DESPITE_AN_UNDECIDED_VERDICT);
        if (replica.phase() != Phase.RUNS || (replica.hasVerdict() && !overlooks)) {
            return;
        }
        if (!isDecided) {
            steps.add(node, "throws", next -> {
                next.nodes[node] = replica.in(Phase.WAITS);
                next.reports = state.reports.withThrow(state.origin(node));
            });
        }
        steps.add(node, "applies the first command", next -> {
            next.pass(node, false);
            next.reports = state.reports.withSuccess();
        });
        if (mayClose(state, node)) {
            steps.add(node, "applies the first command, and closes before any answer", next -> {
                next.nodes[node] = replica.passing(false);
                next.reports = state.reports.withSuccess();
                next.close(node);
            });
        }
    }

    /** The leader need not have heard that a member has applied the command, so both verdicts can be possible. */
    private void judge(Steps steps, VerdictState state) {
        int known = mistakes.contains(Mistake.JUDGES_DESPITE_AN_UNDECIDED_VERDICT) ? state.decided : state.log.size();
        if (state.firstVerdict() <= known || state.reports.threw() == 0) {
            return;
        }
        if (state.reports.applied() && state.indexOf(Kind.APPLIED) > state.log.size()) {
            steps.add(state.leader, "appends the verdict applied", next -> next.append(Kind.APPLIED, 0));
        }
        if (state.nodes[state.leader].phase() == Phase.WAITS
                && state.indexOf(Kind.FAILED) > state.log.size()
                && answers.computeIfAbsent(new Question(state.reports, origins(state)), this::hasFailed)) {
            steps.add(state.leader, "appends the verdict failed", next -> next.append(Kind.FAILED, 0));
        }
    }

    private Set<Integer> origins(VerdictState state) {
        if (mistakes.contains(Mistake.ASKS_NO_ORIGIN)) {
            return Set.of();
        }
        boolean takesNewest = mistakes.contains(Mistake.ACCEPTS_THE_REPORT_OF_A_LATER_START);
        return state.log.stream()
                .limit(mistakes.contains(Mistake.ASKS_ONLY_THE_ORIGIN_OF_THE_ENTRY) ? 1 : state.log.size())
                .filter(entry -> entry.kind() == Kind.COMMAND)
                .map(entry -> takesNewest ? state.origin(entry.origin() % NODES) : entry.origin())
                .collect(Collectors.toSet());
    }

    /** Asks a jury that has heard all reports. One that has heard fewer allows the verdict in fewer states. */
    private boolean hasFailed(Question question) {
        Jury jury = new Jury();
        Reports reports = question.reports;
        IntStream.range(0, NODES * (restarts + 1))
                .filter(origin -> (reports.threw() >> origin & 1) == 1)
                .forEach(origin -> jury.heard(origin(origin), new Threw(1)));
        if (reports.closed() >= 0) {
            int answered = mistakes.contains(Mistake.ACCEPTS_EVERY_REPORT_OF_A_CLOSE) ? 0 : reports.answered();
            jury.heard(origin(reports.closed()), new Stopped(answered));
        }
        return jury.hasFailed(
                1, question.origins.stream().map(VerdictModel::origin).collect(Collectors.toSet()), MEMBERS);
    }

    @Override
    public Optional<String> violation(VerdictState before, VerdictState state) {
        boolean hasFailed = state.hasDecided(Kind.FAILED);
        if (hasFailed && state.hasDecided(Kind.APPLIED)) {
            return Optional.of(TWO_VERDICTS);
        } else if (hasFailed ? state.answeredWithEffect : state.answeredWithoutEffect) {
            return Optional.of(CONTRADICTED);
        } else if (Arrays.stream(state.nodes)
                .anyMatch(node -> node.applied() >= state.firstVerdict() && node.skipped() != hasFailed)) {
            return Optional.of(PASSED);
        }
        return hasRightReplica(state, hasFailed) ? Optional.empty() : Optional.of(NONE_RIGHT);
    }

    private boolean hasRightReplica(VerdictState state, boolean hasFailed) {
        return (excusesOrphans && state.hasOrphan)
                || !Arrays.stream(state.nodes).allMatch(hasFailed ? Node::hasEffect : Node::skipped);
    }

    @Override
    public void write(VerdictState state, Fingerprint out) {
        state.write(out);
    }
}
