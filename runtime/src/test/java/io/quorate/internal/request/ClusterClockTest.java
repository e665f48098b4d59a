package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.data.ClusterTime;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.LeaderTime;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.data.TimeStamp;
import io.quorate.internal.wire.RuntimeMessage.Clocks;
import io.quorate.spi.Ballot;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterClockTest {
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");
    private static final NodeId N3 = NodeId.of("n3");
    private static final long YEARS = 10L * 365 * 24 * 3600 * 1000;

    private final FakeClocks clocks = new FakeClocks();
    private final ClusterClock clock = new ClusterClock(N1, clocks);
    private LogTime log = LogTime.BEGIN;

    private static LeaderRound round(long epoch, long round) {
        return new LeaderRound(epoch, new Ballot(round, 0, Optional.empty()));
    }

    /** Lets this node lead for some time, in turns of 10 ms. */
    private void lead(long round, long millis) {
        clock.lead(round(0, round), 0);
        for (long left = millis; left > 0; left -= 10) {
            clocks.pass(10);
            clock.lead(round(0, round), 0);
        }
    }

    /** Writes a stamp to the log, and returns the time of the next command. */
    private long stamp() {
        clock.write(stamp -> {
            log = log.then(stamp);
            return true;
        });
        return log.time().running();
    }

    private void decideAStamp() {
        stamp();
        clock.applied(0, log);
    }

    /** Notes that a log ends with a stamp of another leader. */
    private void logOf(long epoch, long round, long running) {
        log = new LogTime(new ClusterTime(running, 0), new LeaderTime(round(epoch, round), 0));
        clock.applied(0, log);
    }

    private boolean hear(long epoch, long round, long running) {
        return clock.heard(N2, new Clocks(new LeaderTime(round(epoch, round), running), 0));
    }

    /** Such a time would get into the log. No replica could read the stamps of the next leader, also after a restart. */
    @Test
    void aLeaderThatNeedsADateWritesNoStampUntilItKnowsMostClocks() {
        clock.needsDate(true);
        clock.voters(List.of(N1, N2, N3));
        lead(1, 100);
        assertThat(clock.write(stamp -> true)).isFalse();
        assertThat(clock.isDue()).as("commands still need a stamp").isTrue();
        clock.heard(N2, new Clocks(LeaderTime.NONE, clocks.calendar()));
        assertThat(clock.write(stamp -> stamp.calendar() > 0)).isTrue();
    }

    @Test
    void theTimeOfADefectiveNodeStopsNoReplica() {
        hear(0, 2, 1L << 53);
        lead(3, 10);
        stamp();
        clock.applied(0, log);
        lead(4, 10);
        assertThat(TimeStamp.decode(ByteBuffer.wrap(clock.stamp().encode())).before())
                .isEqualTo(new LeaderTime(round(0, 3), 10));
    }

    /** A member that has just started may lead soon. */
    @Test
    void membersThatMissSomethingGetAnAnswer() {
        assertThat(hear(0, 2, 100)).as("the first report").isTrue();
        assertThat(hear(0, 2, 200)).isFalse();
        lead(3, 10);
        decideAStamp();
        clock.report();
        assertThat(hear(0, 2, 200)).as("it does not know the new leader").isTrue();
        assertThat(hear(0, 3, 5)).isFalse();
    }

    @Test
    void timePassesOnlyWhileThisReplicaLeads() {
        lead(1, 100);
        assertThat(stamp()).isEqualTo(100);
        clock.rest();
        assertThat(clock.isDue()).isFalse();
        assertThat(clock.now()).isEmpty();
        clocks.pass(3_600_000);
        lead(1, 50);
        assertThat(stamp()).as("it has a quorum again").isEqualTo(150);
    }

    /** The stamps in its log may be newer than all reports. Replicas know them when they apply its own stamp. */
    @Test
    void aLeaderNeedNotKnowTheStampsInItsLogForItsOwnOnes() {
        clock.lead(round(0, 4), 7);
        clocks.pass(80);
        assertThat(clock.now()).as("no timer can fire yet").isEmpty();
        assertThat(clock.isDue()).isTrue();
        log = new LogTime(new ClusterTime(5_000, 0), new LeaderTime(round(0, 3), 0));
        assertThat(stamp()).isEqualTo(5_080);
        clock.applied(7, log);
        assertThat(clock.now().orElseThrow().running()).isEqualTo(5_080);
    }

    @Test
    void aNewLeaderContinuesFromTheReportOfItsPredecessor() {
        logOf(0, 2, 1_000);
        hear(0, 2, 60_000);
        lead(3, 10);
        assertThat(clock.now().orElseThrow().running()).isEqualTo(60_010);
        assertThat(stamp()).isEqualTo(60_010);
    }

    /** In a cluster without clients, the log does not contain this time. */
    @Test
    void aLeaderContinuesFromItsOwnTimeInALaterRound() {
        lead(1, 0);
        decideAStamp();
        lead(1, 3_000);
        lead(3, 10);
        assertThat(stamp()).isEqualTo(3_010);
    }

    /** The next leader may adopt newer commands of an earlier round. */
    @Test
    void aLeaderReportsItsTimeOnlyAfterAStampOfItsRoundIsDecided() {
        lead(1, 3_000);
        stamp();
        assertThat(clock.report().newest()).isEqualTo(LeaderTime.NONE);
        clock.applied(0, log);
        assertThat(clock.report().newest()).isEqualTo(new LeaderTime(round(0, 1), 3_000));
    }

    @Test
    void aStampIsAsOldAsItsReadingOfTheClock() {
        lead(1, 10);
        clock.write(stamp -> {
            clocks.pass(900);
            return true;
        });
        assertThat(clock.isDue()).isTrue();
    }

    /** The next leader would continue from the report, and leap past the leases that began after it. */
    @Test
    void theStampsOfARoundAreNeverBehindItsReports() {
        lead(1, 0);
        decideAStamp();
        clocks.pass(900);
        clock.rest();
        long reported = clock.report().newest().running();
        lead(1, 0);
        assertThat(stamp()).isEqualTo(reported).isEqualTo(900);
    }

    @Test
    void aPauseAtTheBeginningOfARoundCountsOnce() {
        lead(1, 0);
        decideAStamp();
        clocks.pauseAfterNextRead = 900;
        lead(3, 0);
        assertThat(stamp()).isEqualTo(900);
    }

    /** An earlier leader may not know yet that it was replaced, and continues to count. */
    @Test
    void aLeaderBeforeTheLastStampDoesNotCount() {
        logOf(1, 2, 1_000);
        hear(0, 9, 60_000);
        clock.lead(round(1, 3), 0);
        assertThat(stamp()).isEqualTo(1_000);
    }

    /** After a pause of the process, another node may have led for a long time. */
    @Test
    void aLongPauseCountsAsOneSecond() {
        lead(1, 10);
        clocks.pass(3_600_000);
        assertThat(stamp()).isEqualTo(1_010);
        lead(1, 0);
        assertThat(stamp()).isEqualTo(1_010);
    }

    @Test
    void aStampIsGoodForFiftyMillisecondsAndOneRound() {
        lead(1, 10);
        assertThat(clock.isDue()).isTrue();
        stamp();
        lead(1, 40);
        assertThat(clock.isDue()).isFalse();
        lead(1, 10);
        assertThat(clock.isDue()).isTrue();
        stamp();
        lead(2, 0);
        assertThat(clock.isDue()).isTrue();
    }

    private void hear(NodeId node, long calendar) {
        clock.heard(node, new Clocks(LeaderTime.NONE, calendar));
    }

    private long calendar() {
        return clock.stamp().calendar();
    }

    @Test
    void oneWrongClockOfThreeDoesNotMoveTheCalendar() {
        clock.voters(List.of(N1, N2, N3));
        clocks.calendar = 5 * YEARS;
        assertThat(calendar()).as("the leader knows only its own clock").isZero();
        hear(N2, YEARS + 20);
        assertThat(calendar()).as("the earlier one of two").isEqualTo(YEARS + 20);
        hear(N3, 9 * YEARS);
        clocks.calendar = YEARS;
        assertThat(calendar()).isEqualTo(YEARS + 20);
    }

    /** The leader knows the other clocks from earlier reports. They must not jump with its own. */
    @Test
    void aJumpOfTheLeadersClockDoesNotMoveTheCalendar() {
        clock.voters(List.of(N1, N2, N3));
        clocks.calendar = YEARS;
        hear(N2, YEARS);
        hear(N3, YEARS);
        clocks.pass(100);
        clocks.calendar = 9 * YEARS;
        assertThat(calendar()).isEqualTo(YEARS + 100);
    }

    @Test
    void theClocksOfLearnersDoNotCount() {
        clock.voters(List.of(N1));
        clocks.calendar = YEARS;
        hear(N2, 9 * YEARS);
        hear(N3, 9 * YEARS);
        assertThat(calendar()).isEqualTo(YEARS);
    }
}
