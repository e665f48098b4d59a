package io.quorate.ble;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ElectionFactory;
import io.quorate.testkit.contract.LeaderElectionContract;
import io.quorate.testkit.internal.verdict.Verdicts;
import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Elections with one deliberate bug. The contract must detect every one. {@link #harmless} lists changes that it cannot
 * detect, with the reasons.
 */
@Tag("contract")
final class ElectionMutantsTest {

    private static final String FILE = "BallotLeaderElection.java";
    private static final String HIGHER_LEADER =
            "\n                || hears(true, reply -> reply.leader().compareTo(ballots.own()) > 0);";

    /** Creates the factories of the mutated election, with the priorities 0 and 1. */
    static final class Making implements Supplier<ElectionFactory[]> {
        @Override
        public ElectionFactory[] get() {
            return new ElectionFactory[] {
                new BleFactory(new BleSettings(BleCluster.T, 0)), new BleFactory(new BleSettings(BleCluster.T, 1))
            };
        }
    }

    static Stream<Mutant> mutants() {
        Stream<Mutant> all = Stream.of(
                        start(),
                        rounds(),
                        messages(),
                        judgement(),
                        quorums(),
                        happiness(),
                        bids(),
                        stuckFollowers(),
                        results(),
                        takingOver(),
                        limits())
                .flatMap(some -> some);
        return Mutant.sample(1, all);
    }

    private static Mutant bug(String description, String text, String replacement) {
        return Mutant.of(description, FILE, text, replacement);
    }

    private static Mutant ballotBug(String description, String text, String replacement) {
        return Mutant.of(description, "Ballots.java", text, replacement);
    }

    private static Mutant outboxBug(String description, String text, String replacement) {
        return Mutant.of(description, "ElectionOutbox.java", text, replacement);
    }

    /** Lets a bug use the names of the other voters. */
    private static Mutant voters(Mutant bug) {
        return bug.and(FILE, "private boolean asked;", "private java.util.Set<NodeId> voters; boolean asked;")
                .and(
                        FILE,
                        "outbox = new ElectionOutbox(setup);",
                        "outbox = new ElectionOutbox(setup); voters = new java.util.TreeSet<>(setup.configuration().voterIds()); voters.remove(setup.self());");
    }

    private static Stream<Mutant> start() {
        return Stream.of(
                outboxBug("asks itself", "!voter.equals(setup.self())", "true"),
                ballotBug("leads its old ballot after a restart", "blank ? 1 : 0", "1"),
                ballotBug("forgets the promise on disk", "blank ? own : setup.promise()", "own"),
                ballotBug(
                        "does not lead the epoch that names it",
                        "setup.leads() ? own : Ballot.BOTTOM",
                        "Ballot.BOTTOM"),
                bug("is happy after a restart", "happy = ballots.leads();", "happy = true;"),
                bug(
                        "is unhappy in an epoch that names it",
                        "happy = ballots.leads();",
                        "happy = !setup.leads() && ballots.leads();"),
                bug("takes its seed from the clock", "setup.seed()", "System.nanoTime()"));
    }

    private static Stream<Mutant> rounds() {
        return Stream.of(
                bug("ends a round after one tick", "ticksLeft = roundTicks;", "ticksLeft = 1;"),
                bug("asks only once", "        ask();\n    }\n", "        if (!asked) ask();\n    }\n"),
                bug("never judges", "asked = true;", "asked = false;"),
                bug("keeps the replies of dead nodes", "replies.clear();", ""),
                outboxBug("asks one node only", "peer : peers", "peer : peers.stream().limit(1).toList()"),
                bug(
                        "asks again in each tick",
                        "if (--ticksLeft > 0) {",
                        "if (--ticksLeft > 0) { outbox.sendToAll(new HeartbeatRequest(round));"),
                voters(
                                bug(
                                        "gives up nodes that were silent once",
                                        "outbox.sendToAll(new HeartbeatRequest(round));",
                                        "voters.stream().filter(voter -> !gone.contains(voter)).forEach(voter -> outbox.send(voter, new HeartbeatRequest(round)));"))
                        .and(FILE, "repeatRequest();", "")
                        .and(
                                FILE,
                                "private int ticksLeft;",
                                "private final java.util.Set<NodeId> gone = new java.util.TreeSet<>(); int ticksLeft;")
                        .and(
                                FILE,
                                "        connected =",
                                "        voters.stream().filter(voter -> !replies.containsKey(voter)).forEach(gone::add);\n        connected ="),
                bug(
                        "shares its replies with other elections of the process",
                        "private final Map<NodeId, HeartbeatReply> replies",
                        "private static final Map<NodeId, HeartbeatReply> replies"),
                bug(
                                "counts copies of a reply",
                                "Map<NodeId, HeartbeatReply> replies",
                                "Map<Object, HeartbeatReply> replies")
                        .and(FILE, "replies = new TreeMap<>()", "replies = new java.util.LinkedHashMap<>()")
                        .and(FILE, "outbox.sendToAllExcept(replies.keySet(), new HeartbeatRequest(round));", "")
                        .and(FILE, "replies.put(from, reply)", "replies.put(new Object(), reply)"),
                outboxBug(
                        "asks a quorum only",
                        "peer : peers",
                        "peer : peers.stream().limit((peers.size() + 1) / 2).toList()"));
    }

    private static Stream<Mutant> messages() {
        String reply = "new HeartbeatReply(peerRound, ballots.own(), ballots.leader(), happy)";
        return Stream.of(
                bug(
                        "replies with the leader's ballot",
                        reply,
                        "new HeartbeatReply(peerRound, ballots.leader(), ballots.leader(), happy)"),
                bug(
                        "does not name its leader",
                        reply,
                        "new HeartbeatReply(peerRound, ballots.own(), ballots.own(), happy)"),
                bug(
                        "always claims to be happy",
                        reply,
                        "new HeartbeatReply(peerRound, ballots.own(), ballots.leader(), true)"),
                bug(
                        "never claims to be happy",
                        reply,
                        "new HeartbeatReply(peerRound, ballots.own(), ballots.leader(), false)"),
                bug(
                        "answers a request with a request",
                        "reply(from, request.round());",
                        "outbox.send(from, request);reply(from, request.round());"),
                outboxBug("sends everything to one node", "new Outgoing(to,", "new Outgoing(peers.get(0),"),
                bug(
                        "replies only if it is happy",
                        "HeartbeatRequest request) {",
                        "HeartbeatRequest request && happy) {"),
                bug(
                        "hides the promise of its own earlier process",
                        reply,
                        "new HeartbeatReply(peerRound, ballots.own(), ballots.elected(), happy)"),
                outboxBug("sends on another channel", "Channel.ELECTION", "Channel.values()[0]"),
                Mutant.of("writes one ballot twice", "BleCodec.java", "message.leader()", "message.ballot()"),
                Mutant.of("loses a flag on the wire", "BleCodec.java", "message.happy()", "true"),
                Mutant.of("cannot read a reply", "BleCodec.java", "                .flag(message.happy())", ""),
                Mutant.of(
                        "swaps the ballots",
                        "BleCodec.java",
                        ".ballot(message.ballot())\n                .ballot(message.leader())",
                        ".ballot(message.leader()).ballot(message.ballot())"));
    }

    private static Stream<Mutant> judgement() {
        String size = "replies.size() + 1 >= Math.max(";
        return Stream.of(
                bug(
                        "follows a leader that it does not hear",
                        "ballots.hear(reply.ballot(),",
                        "ballots.hear(reply.leader(),"),
                ballotBug("follows the last reply", "max(leader, ownOfOther)", "ownOfOther"),
                bug("does not count itself", size, "replies.size() >= Math.max("),
                bug("counts one node too many", size, "replies.size() + 2 >= Math.max("),
                bug("bids with the smaller quorum", size, "replies.size() + 1 >= Math.min("),
                bug("bids without a quorum", "connected && (hopeless()", "(hopeless()"),
                bug("never forgets a quorum", "connected = replies", "connected |= replies"),
                ballotBug(
                        "the highest name wins",
                        "leader = max(leader, ownOfOther);",
                        "leader = ownOfOther.owner().orElse(self).compareTo(leader.owner().orElse(self)) > 0 ? ownOfOther : leader;"));
    }

    private static Stream<Mutant> quorums() {
        String needed = "Math.max(quorums.prepare(), quorums.accept())";
        String followers = "(accepting ? quorums.accept() : quorums.prepare())";
        return Stream.of(
                bug("bids without an accept quorum", needed, "quorums.prepare()"),
                bug("bids without a prepare quorum", needed, "quorums.accept()"),
                voters(bug("always bids with a majority", needed, "(voters.size() + 1) / 2 + 1")),
                voters(bug("forgets itself in the size of the cluster", needed, "voters.size() / 2 + 1")),
                voters(bug("waits for all nodes", needed, "voters.size() + 1")),
                bug("a working leader wants a prepare quorum", followers, "quorums.prepare()"),
                bug(
                        "believes that it leads its next ballot, too",
                        "accepting = nowAccepting",
                        "accepting |= nowAccepting"));
    }

    private static Stream<Mutant> happiness() {
        String followers = "(accepting ? quorums.accept() : quorums.prepare())";
        return Stream.of(
                bug(
                        "a leader waits for another one",
                        "ballots.leads() ? leadsWell() : hearsHappyLeader()",
                        "hearsHappyLeader()"),
                bug("a follower wants followers", "ballots.leads() ? leadsWell() : hearsHappyLeader()", "leadsWell()"),
                bug("a follower is always happy", "leadsWell() : hearsHappyLeader()", "leadsWell() : true"),
                bug("a leader is always happy", "ballots.leads() ? leadsWell()", "ballots.leads() ? true"),
                bug(
                        "loses its own followers",
                        "reply.leader().compareTo(ballots.own()) <= 0",
                        "reply.leader().compareTo(ballots.own()) < 0"),
                bug("a leader does not count itself", "followers = 1", "followers = 0"),
                bug("a new leader is content with an accept quorum", followers, "quorums.accept()"),
                bug("a lost leader is happy if any node is happy", HIGHER_LEADER, "|| hears(true, reply -> true);"),
                bug(
                        "stays happy while any node replies",
                        "leads() ? leadsWell() :",
                        "leads() ? leadsWell() : happy && !replies.isEmpty() ||"),
                bug(
                        "is happy with a leader that others hear",
                        "reply.ballot().equals(ballots.leader())",
                        "reply.leader().equals(ballots.leader())"),
                bug(
                        "is happy with an unhappy leader",
                        "hears(true, reply -> reply.ballot()",
                        "hears(false, reply -> reply.ballot()"));
    }

    private static Stream<Mutant> bids() {
        return Stream.of(
                bug(
                        "bids although it is happy",
                        "!happy && !hears(true, reply -> true)",
                        "!hears(true, reply -> true)"),
                bug("bids against a working leader", "!happy && !hears(true, reply -> true)", "!happy"),
                bug(
                        "bids only once",
                        "connected && (hopeless()",
                        "connected && ballots.own().number() < 2 && (hopeless()"),
                bug(
                        "leaves the bid to higher names",
                        "return !happy &&",
                        "return replies.keySet().stream().allMatch(peer -> peer.compareTo(ballots.own().owner().orElseThrow()) < 0) && !happy &&"),
                bug(
                        "bids below the promises of others",
                        "reply.ballot(), reply.leader()));\n        connected",
                        "reply.ballot(), reply.ballot()));\n        connected"),
                ballotBug("bids with the same number", "highest).number() + 1", "highest).number()"),
                ballotBug("bids above itself only", "max(leader, highest).number() + 1", "own.number() + 1"),
                bug("is unhappy after a bid", "ballots.bid();\n        happy = true;", "ballots.bid();"),
                ballotBug(
                        "a bid has no owner",
                        "leader = own;\n",
                        "leader = new Ballot(own.number(), priority, java.util.Optional.empty());\n        own = leader;\n"));
    }

    private static Stream<Mutant> stuckFollowers() {
        String stuck = "return hears(false, reply -> reply.leader().compareTo(ballots.own()) > 0)";
        return Stream.of(
                bug("never helps a stuck follower", "ballots.leads() && followerIsStuck()", "false"),
                bug(
                        "takes a follower of a working leader for stuck",
                        "\n                && !hears(true, reply -> reply.leader().compareTo(ballots.own()) > 0)",
                        ""),
                bug(
                        "takes each follower of a higher leader for stuck",
                        stuck,
                        "return hears(true, reply -> reply.leader().compareTo(ballots.own()) > 0) || hears(false, reply -> reply.leader().compareTo(ballots.own()) > 0)"));
    }

    private static Stream<Mutant> results() {
        String own = "leads() || !leader.isOf(self)";
        return Stream.of(
                ballotBug("ignores the promise of the protocol", "promise.compareTo(leader) > 0", "false"),
                ballotBug("takes every promise for its own", "promise.isOf(self) ? promise : own", "promise"),
                ballotBug("follows its ballot of an earlier process", own, "true"),
                ballotBug("names only itself", own, "leads()"),
                ballotBug("names only others", own, "!leader.isOf(self)"),
                ballotBug("leads any ballot of its own", "return leader.equals(own)", "return leader.isOf(self)"),
                outboxBug("sends everything again", "waiting.clear();", ""),
                outboxBug("loses its messages", "ShortLists.copy(waiting)", "waiting"));
    }

    private static Stream<Mutant> takingOver() {
        return Stream.of(
                bug("takes over without a quorum", "if (connected)", "if (true)"),
                bug("takes over below its newest promise", "            ballots.elect();\n", ""),
                ballotBug("takes over after the next round", "        elected = own;\n", ""),
                bug("takes over only if it follows", "if (connected)", "if (connected && !ballots.leads())"),
                bug(
                        "takes over unhappily",
                        "ballots.elect();\n            bid();",
                        "ballots.elect(); bid(); happy = false;"),
                ballotBug("bids above its promise only", "max(leader, highest).number() + 1", "promise.number() + 1"));
    }

    private static Stream<Mutant> limits() {
        return Stream.of(
                bug("is unhappy at the start", "happy = ballots.leads();", "happy = setup.leads();"),
                bug(
                        "uses damaged ballots",
                        "\n                && ballots.plausible(reply.ballot(), reply.leader())",
                        ""),
                bug("calls the tick of a repeated request idle", "replies.size() < peers ?", "replies.size() < 0 ?"),
                bug("has no priority", "settings.priority()", "0"),
                bug("a single node waits for a round", "peers == 0 ? 1 : settings", "settings"));
    }

    /**
     * Changes that make another correct election, with the reasons. They may change the time or the winner of an election,
     * but only as the contract allows. If a new clause detects one, move it to the bugs.
     */
    static Stream<Mutant> harmless() {
        return Mutant.sample(
                1,
                Stream.of(

                        // Transfers are optional, so the contract skips their clauses.
                        bug("never takes over", "if (connected)", "if (false)"),
                        // The Prepare of the next leader names it a few ticks later.
                        ballotBug("follows a leader only after its Prepare", "leader = max(leader, ownOfOther);", ""),
                        // The Prepare or the reply of the same leader is enough: each of the two repairs the other.
                        ballotBug(
                                "follows a Prepare only with a higher number",
                                "promise.compareTo(leader) > 0",
                                "promise.number() > leader.number()"),
                        ballotBug(
                                "follows a reply only with a higher number",
                                "leader = max(leader, ownOfOther);",
                                "leader = ownOfOther.number() > leader.number() ? ownOfOther : leader;"),
                        // The protocol prepares only ballots of this election, so it never knows an own ballot first.
                        ballotBug(
                                "does not learn its own ballot from the protocol",
                                "own = promise.isOf(self) ? promise : own;",
                                ""),
                        // A late reply makes a lost node seem alive for one more round, as in the election pulse.
                        bug("counts replies of another round", "\n                && reply.round() == round", ""),
                        bug("begins with the same round after each start", "random.below(1L << ROUND_BITS)", "0"),
                        // Nodes that bid at the same time get different ballots, and the highest one leads.
                        bug(
                                "begins its rounds together with the others",
                                "(int) random.between(1, roundTicks)",
                                "roundTicks"),
                        // Only nodes with a quorum bid, and each quorum has a happy follower of the working leader.
                        bug("a lost leader is unhappy although another one works", HIGHER_LEADER, ";"),
                        // The leader bids for them later, as stuck followers. JudgementTest detects it.
                        bug(
                                "counts nodes that follow a higher leader",
                                "reply.leader().compareTo(ballots.own()) <= 0",
                                "true"),
                        // A bidder's second reply makes the node happy too. JudgementTest detects it.
                        bug("is unhappy with a new leader", "happy |= ballots.elect();", "ballots.elect();"),
                        // If a follower is stuck again directly after the bid, the leader helps it earlier.
                        bug("counts on after a bid", "happy = true;\n        stuckRounds = 0;", "happy = true;"),
                        // A follower hears a higher leader that is happy, or no happy node. Then it bids anyway.
                        bug(
                                "a follower helps stuck nodes",
                                "ballots.leads() && followerIsStuck()",
                                "followerIsStuck()"),
                        // The leader helps a stuck follower earlier, as in the election pulse. It needs a quorum
                        // without a happy follower of a higher leader.
                        bug("helps a stuck follower in the first round", "STUCK_ROUNDS = 3", "STUCK_ROUNDS = 1"),
                        bug(
                                "counts rounds with a stuck follower that are not consecutive",
                                "stuckRounds + 1 : 0",
                                "stuckRounds + 1 : stuckRounds")));
    }

    @Test
    @Tag("mutant")
    void theRightElectionPassesInTheSameHarness() {
        assertThat(brokenClause(bug("is right", "replies.clear();", "replies.clear() ;")))
                .isEmpty();
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(Stream.concat(mutants(), harmless()))
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(sources(mutant), mutated(mutant)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        assertThat(brokenClause(mutant))
                .as("the clause of the contract that detects an election that %s", mutant)
                .isNotEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("harmless")
    @Tag("mutant")
    void isHarmless(Mutant mutant) {
        assertThat(brokenClause(mutant))
                .as("the clause of the contract that detects an election that %s", mutant)
                .isEmpty();
    }

    private static boolean isInElection(Mutant mutant) {
        return Files.exists(
                Path.of("src/main/java/io/quorate/ble", mutant.patches().get(0).file()));
    }

    private static Path sources(Mutant mutant) {
        return isInElection(mutant)
                ? Path.of("src/main/java")
                : Path.of(System.getProperty("tests.root", ".."), "spi/src/main/java");
    }

    private static String mutated(Mutant mutant) {
        return isInElection(mutant) ? "io.quorate.ble" : "io.quorate.spi.support";
    }

    /** Returns the first clause that the mutant breaks; empty if it breaks none. */
    private static Optional<String> brokenClause(Mutant mutant) {
        ElectionFactory[] wrong = mutant.load(sources(mutant), mutated(mutant), ElectionFactory[].class, Making.class);
        LeaderElectionContract contract = new LeaderElectionContract() {
            @Override
            protected ElectionFactory factory() {
                return wrong[0];
            }

            @Override
            protected Optional<ElectionFactory> preferred() {
                return Optional.of(wrong[1]);
            }

            @Override
            protected int patienceTicks() {
                return 5 * BleCluster.T;
            }
        };
        return Verdicts.brokenClauses(contract).findFirst();
    }
}
