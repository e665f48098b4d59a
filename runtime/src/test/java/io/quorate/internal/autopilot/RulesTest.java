package io.quorate.internal.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.autopilot.Situation.Condition;
import io.quorate.internal.autopilot.Situation.Node;
import io.quorate.internal.change.ChangeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tries the rules on all small clusters, with three voters wanted and the first node as the leader. */
@Tag("slow")
class RulesTest {
    private static final int WANTED = 3;
    private static final int MAX_NODES = "deep".equals(System.getProperty("tests.level")) ? 6 : 4;
    private static final int MAX_STEPS = 20;

    private enum Role {
        VOTER,
        DEAD_VOTER,
        /** A dead voter, and a node that waits under its name. */
        LOST_DISK,
        STANDBY,
        DEAD_STANDBY,
        WAITING
    }

    private record Kind(Role role, String zone, int priority) {}

    /** The zone and the priority of a dead node are not known, so they need no variants. */
    private static final List<Kind> KINDS = Stream.of(Role.values())
            .flatMap(role -> role == Role.DEAD_VOTER || role == Role.DEAD_STANDBY
                    ? Stream.of(new Kind(role, "", 0))
                    : Stream.of("a", "b", "c")
                            .flatMap(zone -> Stream.of(new Kind(role, zone, 1), new Kind(role, zone, 2))))
            .toList();

    private static Node node(int number, int directory, String zone, int priority, Condition condition) {
        Member member = new Member(NodeId.of("n" + number), new UUID(number + 1L, directory), "n" + number + ":1");
        return new Node(member, zone, priority, condition);
    }

    private static Situation situation(NodeId leader, List<Node> voters, List<Node> standbys, List<Node> waiting) {
        Configuration configuration = Configuration.genesis("raft", members(voters))
                .withMembers(members(voters), members(standbys), Quorums.majority(voters.size()));
        return new Situation(configuration, leader, WANTED, voters, standbys, waiting);
    }

    private static List<Member> members(List<Node> nodes) {
        return nodes.stream().map(Node::member).toList();
    }

    private static Situation situation(List<Kind> kinds) {
        List<Node> voters = new ArrayList<>();
        List<Node> standbys = new ArrayList<>();
        List<Node> waiting = new ArrayList<>();
        for (int i = 0; i < kinds.size(); i++) {
            Kind kind = kinds.get(i);
            Node living = node(i, 1, kind.zone, kind.priority, Condition.STEADY);
            Node dead = node(i, 2, "", 0, Condition.DEAD);
            switch (kind.role) {
                case VOTER -> voters.add(living);
                case DEAD_VOTER, LOST_DISK -> voters.add(dead);
                case STANDBY -> standbys.add(living);
                case DEAD_STANDBY -> standbys.add(dead);
                case WAITING -> waiting.add(living);
            }
            if (kind.role == Role.LOST_DISK) {
                waiting.add(living);
            }
        }
        return situation(NodeId.of("n0"), voters, standbys, waiting);
    }

    /** Adds the kinds in rising order, because the order of the other nodes does not matter. */
    private static void forAll(List<Kind> kinds, int from, Consumer<Situation> check) {
        check.accept(situation(kinds));
        for (int next = from; kinds.size() < MAX_NODES && next < KINDS.size(); next++) {
            forAll(Stream.concat(kinds.stream(), Stream.of(KINDS.get(next))).toList(), next, check);
        }
    }

    private static Situation after(Situation now, Step step) {
        if (step.request() instanceof ChangeRequest.TransferLeadership transfer) {
            return situation(transfer.to(), now.voters(), now.standbys(), now.waiting());
        }
        Configuration next = ((ChangeRequest.Reconfigure) step.request()).next();
        List<Node> all = Stream.of(now.voters(), now.standbys(), now.waiting())
                .flatMap(List::stream)
                .toList();
        List<Node> voters = all.stream()
                .filter(node -> next.voters().contains(node.member()))
                .toList();
        List<Node> standbys = all.stream()
                .filter(node -> next.learners().contains(node.member())
                        || (next.retain() && now.voters().contains(node) && !voters.contains(node)))
                .toList();
        List<Node> waiting = now.waiting().stream()
                .filter(node -> !standbys.contains(node) && !voters.contains(node))
                .toList();
        NodeId leader = next.isVoter(now.leader())
                ? now.leader()
                : living(voters).get(0).id();
        return situation(leader, voters, standbys, waiting);
    }

    private static List<Node> living(List<Node> nodes) {
        return nodes.stream().filter(node -> !node.is(Condition.DEAD)).toList();
    }

    private static int spare(Situation now) {
        return living(now.voters()).size() - (now.voters().size() / 2 + 1);
    }

    private static boolean hasQuorum(Situation now) {
        return living(now.voters()).size() > now.voters().size() / 2;
    }

    private static void checkEachStep(Situation now) {
        for (Step step : Rules.steps(now)) {
            Situation next = after(now, step);
            boolean keepsVoters = next.voters().size() >= Math.min(now.voters().size(), WANTED - 1);
            boolean keepsLiving =
                    living(next.voters()).size() >= living(now.voters()).size();
            assertThat(spare(next)).as("%s in %s", step, now).isGreaterThanOrEqualTo(spare(now));
            assertThat(keepsVoters && keepsLiving && hasQuorum(next))
                    .as("%s in %s", step, now)
                    .isTrue();
        }
    }

    private static void checkEnd(Situation first) {
        Situation now = first;
        for (int steps = 0; !Rules.steps(now).isEmpty(); steps++) {
            assertThat(steps).as("%s", first).isLessThan(MAX_STEPS);
            checkEachStep(now);
            now = after(now, Rules.steps(now).get(0));
        }
        List<Node> running = living(Stream.of(first.voters(), first.standbys(), first.waiting())
                .flatMap(List::stream)
                .toList());
        List<Node> voters = living(now.voters());
        boolean areSpread =
                voters.size() < now.voters().size() || zones(voters) == Math.min(voters.size(), zones(running));
        // A second voter would only get a veto.
        int best = running.size() == 2 && now.voters().size() == 1 ? 1 : Math.min(WANTED, running.size());
        assertThat(voters.size() >= best && now.waiting().isEmpty() && areSpread)
                .as("%s ends as %s", first, now)
                .isTrue();
    }

    private static long zones(List<Node> nodes) {
        return nodes.stream().map(Node::zone).distinct().count();
    }

    @Test
    void eachStepKeepsTheQuorumAndTheStepsEndWithAllNodesInTheirPlaces() {
        List<Situation> changing = new ArrayList<>();
        for (int priority = 1; priority <= 2; priority++) {
            forAll(List.of(new Kind(Role.VOTER, "a", priority)), 0, now -> {
                if (hasQuorum(now)) {
                    checkEnd(now);
                    if (changing.size() < 1_000 && !Rules.steps(now).isEmpty()) {
                        changing.add(now);
                    }
                }
            });
        }
        assertThat(changing).hasSize(1_000);
    }

    private static List<Node> voters(Condition third) {
        return List.of(
                node(0, 1, "a", 1, Condition.STEADY), node(1, 1, "a", 1, Condition.STEADY), node(2, 1, "a", 1, third));
    }

    private static List<String> actions(List<Node> voters, List<Node> standbys, List<Node> waiting) {
        return Rules.steps(situation(NodeId.of("n0"), voters, standbys, waiting)).stream()
                .map(Step::action)
                .toList();
    }

    @Test
    void onlyAMissingVoterJustifiesAStandbyThatIsNotSteady() {
        List<Node> fresh = List.of(node(3, 1, "b", 2, Condition.FIT));

        assertThat(actions(voters(Condition.DEAD), fresh, List.of())).isEmpty();
        assertThat(actions(voters(Condition.STEADY), fresh, List.of())).isEmpty();
        assertThat(actions(voters(Condition.STEADY).subList(0, 2), fresh, List.of()))
                .containsExactly("promotes n3");
    }

    @Test
    void nothingIsImprovedWhileAVoterIsNotSteady() {
        List<Node> better = List.of(node(3, 1, "b", 1, Condition.STEADY));

        assertThat(actions(voters(Condition.UNFIT), better, List.of())).isEmpty();
        assertThat(actions(voters(Condition.STEADY), better, List.of()))
                .first()
                .isEqualTo("gives the vote of n1 to n3");
    }

    @Test
    void aNodeWithThePriorityZeroNeverGetsAVote() {
        assertThat(actions(voters(Condition.DEAD), List.of(node(3, 1, "b", 0, Condition.STEADY)), List.of()))
                .isEmpty();
        assertThat(actions(voters(Condition.DEAD), List.of(), List.of(node(2, 2, "b", 0, Condition.UNFIT))))
                .isEmpty();
    }

    private static List<String> actionsForFive(List<Node> voters, List<Node> standbys, List<Node> waiting) {
        Situation three = situation(NodeId.of("n0"), voters, standbys, waiting);
        return Rules.steps(new Situation(three.configuration(), three.leader(), 5, voters, standbys, waiting)).stream()
                .map(Step::action)
                .toList();
    }

    @Test
    void twoStandbysArePromotedTogetherUnlessOneZoneWouldHoldAMajority() {
        List<Node> spread = List.of(
                node(0, 1, "a", 1, Condition.STEADY),
                node(1, 1, "b", 1, Condition.STEADY),
                node(2, 1, "c", 1, Condition.STEADY));
        Node first = node(3, 1, "a", 1, Condition.FIT);
        Node second = node(4, 1, "a", 1, Condition.FIT);
        Node third = node(5, 1, "b", 1, Condition.FIT);

        assertThat(actionsForFive(spread, List.of(first), List.of())).isEmpty();
        assertThat(actionsForFive(spread, List.of(first, second), List.of())).isEmpty();
        assertThat(actionsForFive(spread, List.of(first, second, third), List.of()))
                .containsExactly("promotes n3 and n5", "promotes n4 and n5");
    }

    @Test
    void aVoterThatStillVotesIsNotReplacedAtTheCostOfAZone() {
        Function<Condition, List<Node>> spread = third -> List.of(
                node(0, 1, "a", 1, Condition.STEADY), node(1, 1, "b", 1, Condition.STEADY), node(2, 1, "c", 1, third));
        List<Node> crowding = List.of(node(3, 1, "a", 1, Condition.STEADY));

        assertThat(actions(spread.apply(Condition.STUCK), crowding, List.of())).isEmpty();
        assertThat(actions(spread.apply(Condition.USELESS), crowding, List.of()))
                .containsExactly("replaces n2 by n3");
        assertThat(actions(spread.apply(Condition.STUCK), List.of(node(3, 1, "c", 1, Condition.STEADY)), List.of()))
                .containsExactly("replaces n2 by n3");
    }

    @Test
    void aWipedNodeReplacesItselfBelowTheSetting() {
        assertThat(actionsForFive(voters(Condition.DEAD), List.of(), List.of(node(2, 2, "a", 1, Condition.UNFIT))))
                .containsExactly("replaces n2 by the new directory of n2");
    }

    @Test
    void aShakyNodeReplacesALostVoterButIsNotPreferredToOneThatWorks() {
        List<Node> shaky = List.of(node(3, 1, "b", 2, Condition.SHAKY));

        assertThat(actions(voters(Condition.STEADY), shaky, List.of())).isEmpty();
        assertThat(actions(voters(Condition.USELESS), shaky, List.of())).containsExactly("replaces n2 by n3");
    }

    @Test
    void theNumberOfStandbysIsLimited() {
        List<Node> full = IntStream.range(3, 3 + Rules.MAX_STANDBYS)
                .mapToObj(number -> node(number, 1, "a", 1, Condition.STEADY))
                .toList();
        List<Node> waiting = List.of(node(99, 1, "a", 1, Condition.UNFIT));

        assertThat(actions(voters(Condition.STEADY), full, waiting)).isEmpty();
        assertThat(actions(voters(Condition.STEADY), full.subList(1, full.size()), waiting))
                .containsExactly("adds n99 as a standby");
    }
}
