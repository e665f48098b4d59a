package io.quorate.internal.autopilot;

import static io.quorate.internal.autopilot.Situation.Condition.DEAD;
import static io.quorate.internal.autopilot.Situation.Condition.FIT;
import static io.quorate.internal.autopilot.Situation.Condition.STEADY;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.Quorums;
import io.quorate.internal.autopilot.Situation.Condition;
import io.quorate.internal.autopilot.Situation.Node;
import io.quorate.internal.change.ChangeRequest;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The seven rules, as a pure function of a situation. */
record Rules(Situation now) {
    static final int MOST_STANDBYS = 16;

    /** Returns the useful steps, the most urgent one first. Each is right alone, so one that is refused blocks no other. */
    static List<Step> steps(Situation now) {
        Rules rules = new Rules(now);
        Stream<Stream<Step>> inOrder = now.hasMajorities()
                ? Stream.of(
                        rules.promote(),
                        rules.replaceDeadVoter(),
                        rules.removeDeadStandby(),
                        rules.admit(),
                        rules.replaceInPlace(),
                        rules.improve(),
                        rules.preferLeader())
                : Stream.of(rules.removeDeadStandby(), rules.admit(), rules.preferLeader());
        return inOrder.flatMap(Function.identity()).toList();
    }

    /** 1. There are too few voters, and a standby is fit. There is no time to wait until it is steady. */
    private Stream<Step> promote() {
        return bestStandbys(FIT)
                .filter(any -> now.voters().size() < now.wanted())
                .map(standby -> new Step(
                        voters(with(now.voters(), standby), false),
                        "promotes " + standby.id(),
                        "there are only " + now.voters().size() + " of " + now.wanted() + " voters"));
    }

    /** 2. A voter is dead, and a standby is steady. A dead learner would delay starts and versions, so the voter leaves. */
    private Stream<Step> replaceDeadVoter() {
        return dead(now.voters())
                .flatMap(voter -> bestStandbys(STEADY)
                        .map(standby -> new Step(
                                voters(exchanged(voter, standby), false),
                                "replaces " + voter.id() + " by " + standby.id(),
                                voter.id() + " is dead")));
    }

    /** 3. A standby is dead. */
    private Stream<Step> removeDeadStandby() {
        return dead(now.standbys())
                .map(standby -> new Step(
                        standbys(without(now.standbys(), standby)),
                        "removes " + standby.id(),
                        standby.id() + " is dead"));
    }

    /** 4. A node waits, and no member has its name or its address. */
    private Stream<Step> admit() {
        List<Node> members =
                Stream.concat(now.voters().stream(), now.standbys().stream()).toList();
        return now.waiting().stream()
                .filter(node -> members.stream().noneMatch(node::collidesWith))
                .filter(any -> now.standbys().size() < MOST_STANDBYS)
                .map(node -> new Step(
                        standbys(with(now.standbys(), node)), "adds " + node.id() + " as a standby", "it runs"));
    }

    /**
     * 5. A node waits under the name or the address of a dead voter, and no voter is missing. This change first removes the
     * voter. If it ends there, rule 4 adds the node, and rule 1 promotes it if a voter is missing.
     */
    private Stream<Step> replaceInPlace() {
        return dead(now.voters())
                .filter(any -> now.voters().size() >= now.wanted())
                .flatMap(
                        voter -> now.waiting().stream()
                                .filter(node -> succeeds(node, voter))
                                .map(
                                        node -> new Step(
                                                voters(exchanged(voter, node), false),
                                                "replaces " + voter.id() + " by the new directory of " + node.id(),
                                                "the old one is dead. If only a volume is missing, the cluster moves to another disk")));
    }

    private boolean succeeds(Node waiting, Node voter) {
        Stream<Node> others = Stream.concat(without(now.voters(), voter).stream(), now.standbys().stream());
        return waiting.priority() > 0 && waiting.collidesWith(voter) && others.noneMatch(waiting::collidesWith);
    }

    /** 6. All voters are steady, and one exchange gives a better score. An equal one would never end. */
    private Stream<Step> improve() {
        record Exchange(Node voter, Node standby, Score score) {}
        Score present = Score.of(now.voters());
        return now.voters().stream()
                .filter(any -> now.voters().stream().allMatch(voter -> voter.is(STEADY)))
                .sorted(Comparator.comparing(voter -> voter.id().equals(now.leader()))) // The leader stays if it can.
                .flatMap(voter -> bestStandbys(STEADY)
                        .map(standby -> new Exchange(voter, standby, Score.of(exchanged(voter, standby)))))
                .filter(exchange -> exchange.score.compareTo(present) > 0)
                .sorted(Comparator.comparing(Exchange::score).reversed())
                .map(exchange -> new Step(
                        voters(exchanged(exchange.voter, exchange.standby), true),
                        "gives the vote of " + exchange.voter.id() + " to " + exchange.standby.id(),
                        exchange.score.crowding() < present.crowding()
                                ? "that spreads the voters over more zones"
                                : exchange.standby.id() + " has a higher priority"));
    }

    /** 7. A steady voter has a higher priority than the leader. */
    private Stream<Step> preferLeader() {
        return now.voters().stream()
                .filter(leader -> leader.id().equals(now.leader()))
                .flatMap(leader ->
                        now.voters().stream().filter(voter -> voter.is(STEADY) && voter.priority() > leader.priority()))
                .sorted(Comparator.comparingInt(Node::priority).reversed())
                .map(voter -> new Step(
                        new ChangeRequest.TransferLeadership(voter.id()),
                        "lets " + voter.id() + " lead",
                        "it has a higher priority"));
    }

    private Stream<Node> bestStandbys(Condition least) {
        return now.standbys().stream()
                .filter(standby -> standby.mayVote(least))
                .sorted(Comparator.comparing((Node standby) -> Score.of(with(now.voters(), standby)))
                        .reversed());
    }

    private static Stream<Node> dead(List<Node> nodes) {
        return nodes.stream().filter(node -> node.is(DEAD));
    }

    private List<Node> exchanged(Node voter, Node standby) {
        return with(without(now.voters(), voter), standby);
    }

    private static List<Node> with(List<Node> nodes, Node more) {
        return Stream.concat(nodes.stream(), Stream.of(more)).toList();
    }

    private static List<Node> without(List<Node> nodes, Node less) {
        return nodes.stream().filter(node -> !node.equals(less)).toList();
    }

    private static List<Member> members(List<Node> nodes) {
        return nodes.stream().map(Node::member).toList();
    }

    private ChangeRequest voters(List<Node> voters, boolean retains) {
        List<Node> standbys =
                now.standbys().stream().filter(node -> !voters.contains(node)).toList();
        Configuration next = now.configuration()
                .withMembers(members(voters), members(standbys), Quorums.majority(voters.size()))
                .retaining(retains);
        return new ChangeRequest.Reconfigure(next.withLeader(next.leader().filter(next::isVoter)));
    }

    private ChangeRequest standbys(List<Node> standbys) {
        Configuration present = now.configuration();
        return new ChangeRequest.Reconfigure(present.withMembers(present.voters(), members(standbys), present.quorums())
                .retaining(false));
    }
}
