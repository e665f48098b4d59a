package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.testkit.core.CoreCluster;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link ProtocolContract} about voters. It only concerns protocols that can change them within an
 * epoch.
 */
abstract class VoterContract extends SafetyContract {
    CoreCluster led() {
        CoreCluster cluster = led(3, 1);
        cluster.run(200);
        return cluster;
    }

    static Configuration current(CoreCluster cluster, String name) {
        return cluster.core(name).status().configuration();
    }

    /** Returns a cluster with the voters n1 to n3 and the learners n4 and n5. Empty if learners have no cores. */
    private Optional<CoreCluster> withLearners() {
        return withLearners(1);
    }

    private Optional<CoreCluster> withLearners(long seed) {
        if (!factory().changesVoters()) {
            return Optional.empty();
        }
        CoreCluster cluster = led(3, seed);
        cluster.run(200);
        List<Member> fresh = CoreCluster.members(5).subList(3, 5);
        fresh.forEach(cluster.changes()::join);
        change(
                cluster,
                now -> now.withLearners("n4", "n5").withMember(fresh.get(0)).withMember(fresh.get(1)));
        decide(cluster, "a");
        return Optional.of(cluster);
    }

    /** Requests a change until it is accepted. */
    static void change(CoreCluster cluster, UnaryOperator<Configuration> request) {
        accepted(cluster, () -> {
            String leader = leader(cluster);
            return cluster.changes().reconfigure(leader, request.apply(current(cluster, leader)));
        });
    }

    private static void untilVotersAre(CoreCluster cluster, List<String> voters) {
        List<NodeId> wanted = voters.stream().map(NodeId::of).toList();
        until(
                cluster,
                "the voters are " + voters,
                () -> voters.stream()
                        .map(name -> current(cluster, name))
                        .allMatch(now -> !now.isJoint() && now.voterIds().equals(wanted)),
                TIMEOUT);
    }

    /** Learners copy the log, but do not lead, do not vote, and are not counted. */
    @Test
    public void learnersDoNotVote() {
        withLearners().ifPresent(cluster -> {
            for (int i = 0; i < 10; i++) {
                String old = leader(cluster);
                cluster.crash(old);
                assertThat(leader(cluster)).as("the leader after %s died", old).isIn("n1", "n2", "n3");
                cluster.restart(old);
                cluster.run(50);
            }
            List<String> dead = List.of("n2", "n3");
            dead.forEach(cluster::crash);
            cluster.run(200);
            for (int i = 0; i < 500; i++) {
                cluster.run(1);
                assertThat(cluster.leader())
                        .as("the leader while two of three voters are down, and two learners run")
                        .isEmpty();
            }
            dead.forEach(cluster::restart);
            List.of("n4", "n5").forEach(cluster::crash);
            propose(cluster, "b");
            untilDecides(cluster, "n1", "b");
        });
    }

    /** A learner replaces a follower or the leader. Afterwards, the old voter may be switched off. */
    @Test
    public void aLearnerReplacesAVoter() {
        for (boolean leads : List.of(false, true)) {
            withLearners().ifPresent(cluster -> {
                String gone = leads ? leader(cluster) : followers(cluster).get(0);
                List<String> voters = others(cluster, gone, "n5");
                change(cluster, now -> now.withVoters(voters.toArray(String[]::new)));
                untilVotersAre(cluster, voters);
                cluster.run(200);
                assertThat(cluster.leader())
                        .as("the leader after the removal of %s", gone)
                        .isPresent()
                        .isNotEqualTo(Optional.of(gone));
                cluster.crash(gone);
                cluster.crash(voters.get(0));
                propose(cluster, "b");
                until(
                        cluster,
                        "the remaining voters decide",
                        () -> voters.stream()
                                .skip(1)
                                .allMatch(name -> cluster.decided(name).contains("b")),
                        TIMEOUT);
            });
        }
    }

    /** While voters change, a decision needs a majority of the old voters and a majority of the new ones. */
    @Test
    public void aJointDecisionNeedsBothMajorities() {
        for (boolean oldOnes : List.of(false, true)) {
            withLearners().ifPresent(cluster -> {
                String leader = leader(cluster);
                List<String> leaving = others(cluster, leader, "n4", "n5");
                List<String> joining = List.of("n4", "n5");
                List<String> next = others(cluster, leaving.toArray(String[]::new));
                List<String> dead = oldOnes ? leaving : joining;
                change(cluster, now -> now.withVoters(next.toArray(String[]::new)));
                dead.forEach(cluster::crash);
                cluster.dropAll();
                long before = cluster.core(leader).status().decided();
                cluster.run(500);
                assertThat(cluster.core(leader).status().decided())
                        .as(
                                "decided index of %s in a change from %s to %s without %s",
                                leader, others(cluster, "n4", "n5"), next, dead)
                        .isEqualTo(before);
                dead.forEach(cluster::restart);
                decide(cluster, "b");
            });
        }
    }

    /** A node that lacks the log cannot become a voter. Otherwise, the cluster could not decide until it has the log. */
    @Test
    public void aNodeWithoutTheLogDoesNotBecomeAVoter() {
        withLearners().ifPresent(cluster -> {
            Member empty = new Member(NodeId.of("n4"), new UUID(7, 7), "n4:7401");
            cluster.changes().join(empty);
            cluster.isolate("n4");
            change(cluster, now -> now.withLearners("n5"));
            change(cluster, now -> now.withLearners("n4", "n5").withMember(empty));
            cluster.run(20);
            String leader = leader(cluster);
            assertThat(cluster.changes()
                            .reconfigure(leader, current(cluster, leader).withVoters("n1", "n2", "n3", "n4")))
                    .as("answer to a change that makes the unreachable and empty node n4 a voter")
                    .isNotEqualTo(Admission.ACCEPTED);
            cluster.heal();
            change(cluster, now -> now.withVoters("n1", "n2", "n3", "n4"));
            untilVotersAre(cluster, List.of("n1", "n2", "n3", "n4"));
        });
    }

    /**
     * A node that has lost its directory returns under its old name. It has no rights from a configuration that names
     * its former incarnation, even if that was the only voter.
     */
    @Test
    public void aReplacedVoterHasNoRights() {
        if (!factory().changesVoters()) {
            return;
        }
        CoreCluster cluster = led(1, 1);
        List<Member> fresh = CoreCluster.members(3).subList(1, 3);
        fresh.forEach(cluster.changes()::join);
        change(
                cluster,
                now -> now.withLearners("n2", "n3").withMember(fresh.get(0)).withMember(fresh.get(1)));
        decide(cluster, "a");
        change(cluster, now -> now.withVoters("n1", "n2", "n3"));
        untilVotersAre(cluster, List.of("n1", "n2", "n3"));

        Member empty = new Member(NodeId.of("n1"), new UUID(7, 1), "n1:7401");
        cluster.changes().join(empty);
        for (int i = 0; i < 500; i++) {
            cluster.run(1);
            assertThat(cluster.core("n1").status().role())
                    .as("role of the empty node n1, whose former incarnation was a voter")
                    .isNotEqualTo(Role.LEADER);
        }
        change(cluster, now -> now.withVoters("n2", "n3"));
        untilVotersAre(cluster, List.of("n2", "n3"));
        change(cluster, now -> now.withLearners("n1").withMember(empty));
        decide(cluster, "b");
    }

    /**
     * Two leaders complete the same change in different ways: one with the new voters, the next one with the old voters.
     * Their majorities share no node. So a new leader must decide an entry with both sets of voters first.
     */
    @Test
    public void aNewLeaderDecidesBeforeItChangesVoters() {
        for (long seed = 1; seed <= 12 && factory().changesVoters(); seed++) {
            CoreCluster cluster = withLearners(seed).orElseThrow();
            String first = leader(cluster);
            List<String> rest = others(cluster, first, "n4", "n5");
            List<String> next = List.of(rest.get(1), "n4", "n5");
            change(cluster, now -> now.withVoters(next.toArray(String[]::new)));
            // The first leader completes the change alone, in its next tick.
            cluster.deliverAll();
            cluster.isolate(first);
            cluster.tick(first, 1);
            for (int i = 0; i < TIMEOUT && !rest.contains(cluster.leader().orElse(first)); i++) {
                cluster.tickAll(1);
                cluster.deliverAll(
                        message -> cluster.leader().filter(rest::contains).isEmpty());
            }
            // The next leader reaches only old voters, and returns to them.
            cluster.dropAll();
            List.of("n4", "n5").forEach(joining -> rest.forEach(voter -> cluster.cut(joining, voter)));
            cluster.leader()
                    .filter(rest::contains)
                    .ifPresent(second -> cluster.changes()
                            .reconfigure(second, current(cluster, second).withVoters("n1", "n2", "n3")));
            cluster.run(20);
            rest.forEach(cluster::crash);
            cluster.heal();
            cluster.run(500);
            rest.forEach(cluster::restart);
            propose(cluster, "b");
            untilLeaderDecides(cluster, "b");
        }
    }
}
