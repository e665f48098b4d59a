package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.api.Change.Result;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.internal.wire.RuntimeMessage.StateReport;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Nodes that join, restart in or leave a healthy cluster log nothing false. */
@Tag("slow")
@Isolated("it reads the log of all nodes")
class MemberLogTest {
    private static final String END = "the end of the test's lines";

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorate");
    private final Level usualLevel = logger.getLevel();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    private SimCluster cluster;

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
        logger.setLevel(usualLevel);
    }

    /** Returns a node's lines since the last call. Another thread writes the log, in order. */
    private List<String> logOf(String node) throws InterruptedException {
        new GuardedLogger(MemberLogTest.class).info(END);
        List<String> taken = new ArrayList<>();
        for (String line = lines.take(); !line.equals(END); line = lines.take()) {
            taken.add(line);
        }
        return taken.stream().filter(line -> line.startsWith(node + " ")).toList();
    }

    private void start(Protocols protocol) {
        cluster = new SimCluster(SimSetup.of(protocol.factory(), 1).withNodes(3).withLater(1));
        cluster.runFor(5_000);
    }

    private void changeVoters(String... voters) {
        Replica<?> replica = cluster.replica("n2").orElseThrow();
        CompletableFuture<Result> result = replica.reconfigure(
                        replica.status().configuration().orElseThrow().withVoters(voters))
                .result()
                .toCompletableFuture();
        cluster.runUntil(result::isDone, 10_000);
        assertThat(result.getNow(null)).isInstanceOf(Result.Done.class);
        cluster.runFor(2_000);
    }

    private void restart(String node) {
        cluster.crash(node);
        cluster.restart(node);
        cluster.runFor(5_000);
    }

    @ParameterizedTest
    @EnumSource
    void aNodeThatJoinsOrRestartsDoesNotClaimThatTheClusterIsDown(Protocols protocol) throws InterruptedException {
        start(protocol);
        changeVoters("n2", "n3", "n4");
        restart("n4");

        assertThat(logOf("n4"))
                .anyMatch(line -> line.endsWith("as a learner"))
                .contains("n4 serves clients")
                .noneMatch(line -> line.contains("nothing can be decided") || line.contains("is not a member"));
    }

    /** A report from before a transfer makes the follower doubt the new leader. The next report arrives between two ticks. */
    @ParameterizedTest
    @EnumSource
    void aFollowerThatBrieflyDoubtsItsLeaderDoesNotCallItUnreachable(Protocols protocol) throws InterruptedException {
        cluster = new SimCluster(SimSetup.of(protocol.factory(), 1).withNodes(2));
        cluster.runFor(3_000);
        for (int transfer = 0; transfer < 20; transfer++) {
            String leader = cluster.leader().orElseThrow();
            cluster.world.network.delay(Optional.of(StateReport.class));
            cluster.runFor(500);
            cluster.world.network.delay(Optional.empty());
            cluster.replica(leader)
                    .orElseThrow()
                    .transferLeadership(NodeId.of(cluster.others(leader).get(0)));
            cluster.runFor(2_000);
        }

        assertThat(logOf("n1"))
                .anyMatch(line -> line.contains("n2 does not lead any more"))
                .noneMatch(line -> line.contains("cannot be reached"));
    }

    /** After a pause, as in a cold JVM, the leader opens the epoch and sends its report in the same turn. */
    @ParameterizedTest
    @EnumSource
    void followersDoNotDoubtALeaderThatStaysInTheNextEpoch(Protocols protocol) throws InterruptedException {
        for (int delayMillis = 0; delayMillis < 40; delayMillis++) {
            cluster = new SimCluster(
                    SimSetup.of(protocol.factory(), 1).withNodes(3).changing(Voters.STOP_SIGN));
            cluster.runFor(3_000);
            String leader = cluster.leader().orElseThrow();
            String follower = cluster.others(leader).get(0);
            Replica<?> replica = cluster.replica(leader).orElseThrow();

            replica.reconfigure(replica.status().configuration().orElseThrow().withVoters(leader, follower));
            cluster.runFor(delayMillis);
            cluster.node(leader).pause(30_000);
            cluster.runFor(1_000);

            assertThat(logOf(follower))
                    .as("with a pause after %d ms", delayMillis)
                    .anyMatch(line -> line.contains("opens epoch 1"))
                    .noneMatch(line -> line.contains("does not lead any more"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRemovedNodeDoesNotClaimToTakePart(Protocols protocol) throws InterruptedException {
        start(protocol);
        assertThat(logOf("n1")).anyMatch(line -> line.contains("takes part in cluster"));

        changeVoters("n2", "n3", "n4");

        assertThat(logOf("n1"))
                .anyMatch(line -> line.contains("removed from the cluster"))
                .noneMatch(line -> line.contains("takes part"));
    }
}
