package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.spi.Admission;
import io.quorate.spi.Mark;
import io.quorate.spi.Protocol;
import io.quorate.spi.ReadPermit;
import io.quorate.spi.Ready;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import io.quorate.testkit.sim.LifeSearch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests every {@link Protocol}. The test of a protocol extends this class and provides the factory of its cores.
 *
 * <pre>{@code
 * final class RaftContractTest extends ProtocolContract {
 *     @Override
 *     protected ProtocolFactory factory() {
 *         return new RaftFactory(RaftSettings.DEFAULTS);
 *     }
 * }
 * }</pre>
 *
 * <p>{@link CoreCluster} also checks rules after every step. Decided entries agree, never change, and are durable on an
 * accept quorum. Promises survive restarts, and no round has two leaders. The simulator checks more rules. A core may
 * assume that its disk keeps all acknowledged writes.
 *
 * <p>A core's constructor must not raise the promise, and a named first leader must hear a quorum before it leads. Some
 * tests judge quality rather than safety, such as the speed of a catch-up, and you may override those. The contract may
 * well miss a bug, so try more random schedules with {@code -Dcontract.seeds=1000}, and also run the simulator.
 */
public abstract class ProtocolContract extends ReconfigurationContract {
    /** Each entry that the leader accepts is decided by all nodes, in order. */
    @Test
    public void whatIsAcceptedIsDecidedByAll() {
        CoreCluster cluster = led(3, 1);
        propose(cluster, "a");
        decide(cluster, "b");
        assertThat(commands(cluster, "n1")).as("the decided commands of n1").containsExactly("a", "b");
    }

    /** A cluster of one node decides alone. */
    @Test
    public void aSingleNodeDecidesByItself() {
        CoreCluster cluster = led(1, 1);
        decide(cluster, "a");
    }

    /** A cluster of one node grants reads, although no message from another node ever confirms its leadership. */
    @Test
    public void aSingleNodeAnswersReads() {
        CoreCluster cluster = led(1, 1);
        for (int i = 1; i <= 2; i++) {
            long request = i;
            decide(cluster, "c" + request);
            accepted(cluster, () -> cluster.readIndex("n1", request));
            until(
                    cluster,
                    "the only voter n1 grants read " + request,
                    () -> cluster.permits("n1").stream()
                            .anyMatch(permit -> permit.request() == request && permit.granted()),
                    TIMEOUT);
        }
    }

    /** Equal settings and equal calls produce equal outputs. */
    @Test
    public void theSameInputsGiveTheSameOutputs() {
        Sequences.assertEqual("the messages and states of two runs with the same seed", story(7), story(7));
    }

    private List<String> story(long seed) {
        CoreCluster cluster = led(3, seed);
        propose(cluster, "a");
        List<String> story = new ArrayList<>();
        for (int i = 1; i <= 200; i++) {
            cluster.tickAll(1);
            for (Envelope sent : cluster.inFlight()) {
                story.add("tick " + i + ": " + sent);
            }
            cluster.deliverAll();
        }
        cluster.names()
                .forEach(name -> story.add(name + ": " + cluster.core(name).status() + cluster.log(name)));
        return story;
    }

    /** A Ready contains all pending outputs, and the next one does not repeat them. */
    @Test
    public void aReadyIsHandedOverOnce() {
        CoreCluster cluster = cluster(3, 1);
        for (int i = 0; i < 300; i++) {
            cluster.tickAll(1);
            for (String name : cluster.names()) {
                Ready second = cluster.core(name).ready();
                assertThat(second.writes().isEmpty())
                        .as("second Ready of %s", name)
                        .isTrue();
                assertThat(second.send())
                        .as("the messages of a second Ready without new input")
                        .isEmpty();
                assertThat(second.sendWhenDurable())
                        .as("the messages of a second Ready without new input")
                        .isEmpty();
                assertThat(second.reads())
                        .as("the reads of a second Ready without new input")
                        .isEmpty();
            }
            cluster.deliverAll();
        }
        assertThat(cluster.leader()).as("the leader after 300 ticks").isPresent();
    }

    /** An entry is decided only after it is durable. */
    @Test
    public void nothingIsDecidedBeforeItIsDurable() {
        CoreCluster cluster = led(3, 1);
        cluster.run(100);
        long before = decided(cluster);
        cluster.names().forEach(name -> cluster.autoPersist(name, false));
        assertThat(cluster.propose(leader(cluster), "a"))
                .as("a proposal to the leader")
                .isEqualTo(Admission.ACCEPTED);
        for (int i = 0; i < 20; i++) {
            cluster.tickAll(1);
            cluster.deliverAll();
        }
        assertThat(decided(cluster))
                .as("the decided index while no disk writes")
                .isEqualTo(before);
        cluster.names().forEach(name -> cluster.autoPersist(name, true));
        cluster.names().forEach(cluster::persist);
        untilAllHaveDecided(cluster, "a");
    }

    private static long decided(CoreCluster cluster) {
        return cluster.names().stream()
                .mapToLong(name -> cluster.core(name).status().decided())
                .max()
                .orElseThrow();
    }

    /** Decided entries survive a crash of all processes, even if other writes are lost. */
    @Test
    public void whatWasDecidedOutlivesARestartOfAll() {
        CoreCluster cluster = withOneDecided();
        List<String> names = cluster.names();
        names.forEach(cluster::crash);
        names.forEach(cluster::restart);
        decide(cluster, "b");
        assertThat(commands(cluster, "n1")).as("the decided commands of n1").containsExactly("a", "b");
    }

    /** A lost message causes a delay, but never a permanent stop. */
    @Test
    public void lossIsRepaired() {
        CoreCluster cluster = led(3, 1);
        for (int i = 0; i < 10; i++) {
            cluster.propose(leader(cluster), "lost " + i);
            cluster.tickAll(1);
            cluster.dropAll();
        }
        decide(cluster, "a");
    }

    /** Messages may arrive twice, late, and in any order. */
    @Test
    public void duplicatesAndReorderingAreHarmless() {
        for (long seed = 1; seed <= 20; seed++) {
            CoreCluster cluster = cluster(3, seed);
            Randomness random = new Randomness(seed);
            for (int step = 0; step < 1_500; step++) {
                cluster.tickAll(1);
                shuffle(cluster, random);
                if (random.chance(0.1)) {
                    String command = "c" + step;
                    cluster.leader().ifPresent(leader -> cluster.propose(leader, command));
                }
            }
            decide(cluster, "end");
        }
    }

    private static void shuffle(CoreCluster cluster, Randomness random) {
        List<Envelope> waiting = new ArrayList<>(cluster.inFlight());
        while (!waiting.isEmpty()) {
            Envelope envelope = waiting.remove((int) random.below(waiting.size()));
            if (random.chance(0.2)) {
                cluster.duplicate(envelope);
            }
            if (random.chance(0.7)) {
                cluster.deliver(envelope);
            }
        }
    }

    /** Messages with fewer entries than planned cause a delay, but no error. */
    @Test
    public void shortenedMessagesMakeSense() {
        CoreCluster cluster = cluster(3, 1);
        cluster.maxEntriesPerMessage(1);
        for (int i = 0; i < 5; i++) {
            propose(cluster, "c" + i);
        }
        cluster.crash("n3");
        for (int i = 5; i < 10; i++) {
            propose(cluster, "c" + i);
        }
        cluster.restart("n3");
        untilAllHaveDecided(cluster, "c9");
    }

    /** The index of a granted read covers all entries that were decided before the request. */
    @Test
    public void aPermittedReadSeesWhatWasDecided() {
        CoreCluster cluster = withOneDecided();
        String leader = leader(cluster);
        long decided = cluster.core(leader).status().decided();
        assertThat(cluster.readIndex(leader, 42)).as("a read at the leader").isEqualTo(Admission.ACCEPTED);
        until(
                cluster,
                leader + " answers the read",
                () -> !cluster.permits(leader).isEmpty(),
                TIMEOUT);
        ReadPermit permit = cluster.permits(leader).get(0);
        assertThat(permit.request()).as("the request in the permit").isEqualTo(42);
        assertThat(permit.granted())
                .as("a leader with a quorum grants the read")
                .isTrue();
        assertThat(permit.index())
                .as("the index of the read, compared with the decided index before it")
                .isGreaterThanOrEqualTo(decided);
    }

    /** The leader repeats the lost messages of a read, even if its followers keep answering other messages. */
    @Test
    public void aReadSurvivesALossUnderLoad() {
        CoreCluster cluster = withOneDecided();
        String leader = leader(cluster);
        accepted(cluster, () -> cluster.readIndex(leader, 1));
        cluster.dropAll();
        for (int i = 0; i < 200 && cluster.permits(leader).isEmpty(); i++) {
            cluster.propose(leader, "load");
            cluster.run(1);
        }
        assertThat(cluster.permits(leader))
                .as("answers to a read, 200 ticks after its first messages were lost")
                .hasSize(1);
    }

    /**
     * A leader without a quorum grants no read, because another node may lead. All its accepted reads are answered in the
     * end.
     */
    @Test
    public void aReadIsNeverPermittedWithoutAQuorum() {
        CoreCluster cluster = led(3, 1);
        cluster.run(200);
        String leader = leader(cluster);
        cluster.isolate(leader);
        int asked = 0;
        for (int request = 1; request <= 500; request++) {
            asked += cluster.readIndex(leader, request) == Admission.ACCEPTED ? 1 : 0;
            cluster.run(1);
        }
        assertThat(cluster.permits(leader).stream().filter(ReadPermit::granted).findFirst())
                .as("the first read that an isolated leader grants")
                .isEmpty();
        cluster.heal();
        until(cluster, "a node leads", () -> cluster.leader().isPresent(), TIMEOUT);
        cluster.run(500);
        assertThat(cluster.permits(leader).size())
                .as("answers to %s accepted reads of %s, which has lost its quorum", asked, leader)
                .isEqualTo(asked);
    }

    /** A core can start from any state that it wrote before a crash. */
    @Test
    public void everyStateOnDiskCanBeReadAgain() {
        for (long seed = 1; seed <= 10; seed++) {
            CoreCluster cluster = cluster(3, seed);
            Randomness random = new Randomness(seed);
            for (int i = 0; i < 20; i++) {
                String name = random.any(cluster.names());
                cluster.autoPersist(name, false);
                cluster.propose(cluster.leader().orElse(name), "c" + i);
                cluster.run((int) random.between(1, 60));
                if (random.chance(0.5)) {
                    cluster.persistOne(name);
                }
                cluster.crash(name);
                cluster.restart(name);
                cluster.autoPersist(name, true);
                cluster.persist(name);
            }
            decide(cluster, "end");
        }
    }

    /** A log begins after the index of a snapshot, and continues as before. */
    @Test
    public void aCompactedLogGoesOn() {
        CoreCluster cluster = withOneDecided();
        for (String name : cluster.names()) {
            Mark mark = cluster.snapshots().take(name);
            assertThat(cluster.snapshots().baseOnDisk(name))
                    .as("the beginning of the log on disk after a snapshot")
                    .isEqualTo(mark);
            assertThat(cluster.core(name).mark(mark.index()))
                    .as("the mark at the beginning of the log")
                    .isEqualTo(mark);
        }
        decide(cluster, "b");
    }

    private static long reports(CoreCluster cluster, String peer) {
        return cluster.names().stream()
                .flatMap(name -> cluster.snapshots().behind(name).stream())
                .filter(peer::equals)
                .count();
    }

    /** A node that needs compacted entries is reported, and continues from a snapshot. */
    @Test
    public void whoIsBehindCatchesUpThroughASnapshot() {
        CoreCluster cluster = led(3, 1);
        cluster.snapshots().automatic(20);
        leaveBehind(cluster);
        untilAllHaveDecided(cluster, "b");
        decide(cluster, "c");
    }

    /** A lagging node is reported repeatedly until it has the entries, and not afterwards. */
    @Test
    public void whoStaysBehindIsReportedAgain() {
        CoreCluster cluster = led(3, 1);
        String behind = leaveBehind(cluster);
        cluster.run(500);
        assertThat(reports(cluster, behind))
                .as("reports of a lagging node in 500 ticks")
                .isBetween(2L, 100L);
        cluster.snapshots().install(leader(cluster), behind);
        cluster.run(200);
        reports(cluster, behind);
        cluster.run(200);
        assertThat(reports(cluster, behind))
                .as("reports of a node that has caught up")
                .isZero();
    }

    /** A snapshot of entries that are already decided is refused. The log and the decided index stay the same. */
    @Test
    public void aSnapshotOfWhatIsDecidedIsRefused() {
        CoreCluster cluster = withOneDecided();
        String leader = leader(cluster);
        cluster.snapshots().take(leader);
        String follower = followers(cluster).get(0);
        assertThat(cluster.snapshots().install(leader, follower))
                .as("a follower installs a snapshot of entries that it has decided")
                .isFalse();
        assertThat(cluster.snapshots().base(follower))
                .as("the beginning of the log after a refused snapshot")
                .isEqualTo(Mark.NONE);
    }

    /**
     * After a restart of all nodes, entries that only snapshots contain are still decided. New entries can be
     * decided.
     */
    @Test
    public void aRestartBehindASnapshotGoesOn() {
        CoreCluster cluster = withOneDecided();
        cluster.names().forEach(cluster.snapshots()::take);
        cluster.names().forEach(cluster::crash);
        cluster.names().forEach(cluster::restart);
        assertThat(cluster.names())
                .as("each restarted node regards its snapshot as decided")
                .allMatch(name -> cluster.decided(name).contains("a"));
        decide(cluster, "b");
    }

    /** A published snapshot counts after a crash, even if the log did not follow yet. */
    @Test
    public void whatWasRestoredOutlivesACrash() {
        for (boolean written : List.of(false, true)) {
            CoreCluster cluster = led(3, 1);
            String behind = leaveBehind(cluster);
            cluster.autoPersist(behind, written);
            cluster.snapshots().install(leader(cluster), behind);
            cluster.crash(behind);
            cluster.autoPersist(behind, true);
            cluster.restart(behind);
            assertThat(cluster.decided(behind))
                    .as("the decided commands after a restart from a snapshot")
                    .contains("b");
            decide(cluster, "c");
        }
    }

    /** The name of the factory can be used in configurations. */
    @Test
    public void theFactoryHasAName() {
        assertThat(factory().name()).as("the name of the factory").matches("[a-z][a-z0-9-]*");
        assertThat(factory().problems(Configuration.genesis(factory().name(), CoreCluster.members(3))))
                .as("the problems of a configuration with three voters")
                .isEmpty();
    }

    /**
     * After many changes of the members, a smallest quorum of whole replicas serves and accepts a new node; see
     * {@link LifeSearch}. After the removal of the leader, the remaining voters serve under one of their own. Runs one seed
     * for each ten of {@code -Dcontract.seeds}.
     */
    @Test
    public void aHealthyMajorityServes() {
        if (elects()) {
            LifeSearch search = LifeSearch.of(factory()).preset("members");
            int seeds = Math.max(1, Integer.getInteger("contract.seeds", 80) / 10);
            for (long seed = 1; seed <= seeds; seed++) {
                search.removeTheLeader(seed);
            }
            search.run(1, seeds);
        }
    }
}
