package io.quorate.system.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test cluster skips idle time. While it takes steps instead, a waiting timer costs 360 entries of the log in each hour. */
@Tag("slow")
class IdleTimeTest {
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Duration LEASE = Duration.ofSeconds(10);

    static final class Bell {
        final ArrayList<Instant> rung = new ArrayList<>();
    }

    record Wind(Duration delay) implements Command<Bell, Long> {
        @Override
        public Long apply(Bell bell, Context context) {
            return context.after(delay, new Ring());
        }
    }

    record SetTo(Instant date) implements Command<Bell, Long> {
        @Override
        public Long apply(Bell bell, Context context) {
            return context.at(date, new Ring());
        }
    }

    record Ring() implements Command<Bell, Boolean> {
        @Override
        public Boolean apply(Bell bell, Context context) {
            return bell.rung.add(context.date());
        }
    }

    record Repeat(Duration period) implements Command<Bell, Long> {
        @Override
        public Long apply(Bell bell, Context context) {
            bell.rung.add(context.date());
            return context.after(period, this);
        }
    }

    private static final StateMachine<Bell> MACHINE = StateMachine.of(Bell::new)
            .command(1, Wind.class)
            .command(2, SetTo.class)
            .command(3, Ring.class)
            .command(4, Repeat.class)
            .with(100, Coordination.MACHINE);

    private TestCluster<Bell> cluster = TestCluster.of(3, MACHINE);

    private void propose(Command<Bell, ?> command) {
        cluster.replica("n1").propose(command).join().orThrow();
    }

    private List<Instant> rung() {
        return cluster.replica("n1").read(bell -> List.copyOf(bell.rung)).join().orThrow();
    }

    private void assertSkipsHours() {
        long before = cluster.replica("n1").status().applied();
        for (int hour = 0; hour < 4; hour++) {
            cluster.advance(Duration.ofHours(1));
        }
        assertThat(cluster.replica("n1").status().applied() - before).isLessThan(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aTimerOfAMonthFiresAtItsMillisecond(String protocol) {
        cluster = TestCluster.of(3, MACHINE, protocol, 1);
        Instant due = cluster.date().plus(MONTH);
        propose(new Wind(MONTH));
        assertSkipsHours();

        cluster.advance(Duration.between(cluster.date(), due).minusMillis(1));
        assertThat(rung()).isEmpty();
        cluster.advance(Duration.ofMillis(1));
        assertThat(rung()).containsExactly(due);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void timersOnTheWayFireAtTheirOwnTimes(String protocol) {
        cluster = TestCluster.of(3, MACHINE, protocol, 1);
        Instant begin = cluster.date();
        for (int day = 1; day <= 30; day++) {
            Duration delay = Duration.ofDays(day);
            propose(day % 2 == 0 ? new Wind(delay) : new SetTo(begin.plus(delay)));
        }
        assertSkipsHours();

        cluster.advance(MONTH);

        List<Instant> rung = rung();
        assertThat(rung).hasSize(30);
        for (int day = 1; day <= 30; day++) {
            Instant due = begin.plus(Duration.ofDays(day));
            assertThat(rung.get(day - 1)).isBetween(due, due.plusSeconds(3));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 1_000, 7_000})
    void aRecurringTimerRunsAsOftenInOneLongAdvanceAsInShortOnes(int periodMillis) {
        propose(new Repeat(Duration.ofMillis(periodMillis)));
        cluster.advance(Duration.ofSeconds(35));
        cluster.advance(Duration.ofSeconds(35));
        List<Instant> inShortSteps = rung();

        cluster = TestCluster.of(3, MACHINE);
        propose(new Repeat(Duration.ofMillis(periodMillis)));
        cluster.advance(Duration.ofSeconds(70));

        assertThat(rung()).hasSize(1 + 70_000 / periodMillis).isEqualTo(inShortSteps);
    }

    @Test
    void aLeaderThatHasJustLostItsQuorumCountsNoSkippedTime() {
        propose(new Wind(Duration.ofDays(1)));
        assertSkipsHours();
        String leader = cluster.leader();
        List<String> others = new ArrayList<>(List.of("n1", "n2", "n3"));
        others.remove(leader);

        others.forEach(cluster::stop);
        cluster.advance(MONTH);
        others.forEach(cluster::restart);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(rung()).isEmpty();
    }

    @Test
    void anOpenRequestReachesItsDeadline() {
        propose(new Wind(MONTH));
        String cutOff = cluster.leader().equals("n2") ? "n3" : "n2";
        cluster.isolate(cutOff);
        assertSkipsHours();

        var outcome = cluster.replica(cutOff).propose(new Ring());
        cluster.advance(Duration.ofHours(1));

        assertThat(outcome).isDone();
    }

    @Test
    void aLeaseIsRenewedAndOnlyTheTimeAfterItIsSkipped() throws InterruptedException {
        propose(new Wind(MONTH));
        try (Coordination coordination = Coordination.of(cluster.client())) {
            assertSkipsHours();
            try (Lease lease = coordination.lock("a").acquire(Duration.ofHours(1))) {
                cluster.advance(Duration.ofHours(2));
                assertThat(lease.held()).isTrue();
            }
            assertSkipsHours();
            cluster.advance(MONTH);
            assertThat(coordination.lock("a").acquire(LEASE).held()).isTrue();
        }
    }
}
