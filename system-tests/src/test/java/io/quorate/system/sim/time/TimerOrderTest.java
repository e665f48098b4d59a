package io.quorate.system.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.coordination.Lease;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.time.Market.Book;
import io.quorate.system.sim.time.Market.Plan;
import io.quorate.system.sim.time.Market.Trading;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commands wait for the timers that are due at their date, but not for long. All durations are simulated. */
@Tag("slow")
class TimerOrderTest {
    private Market market;

    @AfterEach
    void close() {
        market.close();
    }

    private Trading tradeBeside(Plan plan, int millis) {
        List<Client<Book>> clients = market.clients();
        market.plan(plan);
        return market.trade(clients, millis);
    }

    private double pendingTimers() {
        return market.metric(market.leader(), Metric.TIMERS_PENDING);
    }

    private double longWaves() {
        return market.metric(market.leader(), Metric.LONG_TIMER_WAVES);
    }

    @ParameterizedTest
    @EnumSource
    void commandsFollowAWaveAsSoonAsItIsInTheLog(Protocols protocol) {
        market = new Market(protocol);
        Trading trading = tradeBeside(Plan.wave(200, 500), 1_500);
        assertThat(trading.overtaking()).isZero();
        assertThat(trading.slowestMillis()).as("less than an origin's timeout").isBetween(100L, 280L);
        assertThat(pendingTimers()).isZero();
        assertThat(longWaves()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void commandsWaitOnlyASecondForSlowTimers(Protocols protocol) {
        market = new Market(protocol);
        Trading trading = tradeBeside(Plan.wave(150, 20_000), 2_500);
        assertThat(trading.overtaking()).isPositive();
        assertThat(trading.slowestMillis()).isBetween(1_000L, 1_600L);
        assertThat(longWaves()).isOne();
        assertThat(pendingTimers()).isBetween(1.0, 100.0);
        assertThat(market.metric(market.leader(), Metric.TIMER_LATENESS)).isBetween(1.5, 3.0);
        market.sim.runFor(2_000);
        assertThat(market.metric(market.leader(), Metric.TIMER_LATENESS)).isZero();
        assertThat(tradeBeside(Plan.wave(200, 500), 1_500).overtaking())
                .as("in the next wave")
                .isZero();
    }

    @ParameterizedTest
    @EnumSource
    void noLeaseOfOneSecondIsLostToAWave(Protocols protocol) {
        market = new Market(protocol);
        market.plan(Plan.wave(300, 10_000));
        List<Lease> leases = List.of(
                market.await(market.lock(market.leader(), 1_000)), market.await(market.lock(market.follower(), 1_000)));
        market.sim.runFor(5_000);
        assertThat(longWaves()).isOne();
        assertThat(leases).allMatch(Lease::held);
    }

    @ParameterizedTest
    @EnumSource
    void afterAnOutageCommandsWaitForALongReplayAndThenForTheTimers(Protocols protocol) {
        market = new Market(protocol);
        market.plan(new Plan(false, 30, 0, 100_000, 0));
        market.sim.runFor(5_000);
        market.plan(Plan.wave(100, 0));
        market.sim.names().forEach(market.sim::crash);
        market.sim.runFor(5_000);
        market.sim.names().forEach(market.sim::restart);
        Trading trading = market.trade(market.replicas(), 1_000);
        assertThat(trading.slowestMillis()).as("the replay").isGreaterThan(3_000);
        assertThat(trading.overtaking()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aNewLeaderFiresTheTimersThatBecameDueDuringTheElection(Protocols protocol) {
        market = new Market(protocol);
        market.plan(Plan.wave(100, 0));
        market.sim.runFor(900);
        market.sim.crash(market.leader());
        assertThat(market.trade(market.replicas(), 2_000).overtaking()).isZero();
        assertThat(pendingTimers()).isZero();
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void timersWithADelayHoldNoCommand(Protocols protocol) {
        market = new Market(protocol);
        assertThat(tradeBeside(new Plan(false, 150, 0, 20_000, 0), 4_500).slowestMillis())
                .isLessThan(600);
        assertThat(pendingTimers()).isZero();
        assertThat(longWaves()).isZero();
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void aLeaseThatIsRequestedDuringAWaveIsKept(Protocols protocol) {
        market = new Market(protocol);
        market.plan(Plan.wave(300, 10_000));
        market.sim.runFor(1_050);
        CompletableFuture<Lease> lease = market.lock(market.follower(), 1_000);
        market.sim.runFor(5_000);
        assertThat(market.await(lease).held()).isTrue();
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void leasesSurviveAStreamOfWavesAtAnyPhase(Protocols protocol) {
        market = new Market(protocol);
        Lease lease = market.await(market.lock(market.follower(), 1_000));
        for (int wave = 0; wave < 20; wave++) {
            market.plan(Plan.wave(60 + 10 * wave, 5_000));
            market.sim.runFor(1_037);
        }
        assertThat(lease.held()).isTrue();
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void recurringTimersInEveryMillisecondHardlyDelayCommands(Protocols protocol) {
        market = new Market(protocol);
        Trading trading = tradeBeside(new Plan(true, 1_000, 500, 100, 500), 4_000);
        assertThat(trading.overtaking()).isZero();
        assertThat(trading.slowestMillis()).isLessThan(100);
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void allWaitingCommandsPassBetweenTwoWaves(Protocols protocol) {
        market = new Market(protocol);
        market.plan(new Plan(true, 100, 0, 7_000, 1_000));
        Trading trading = market.trade(market.clients(), 10_000);
        assertThat(trading.overtaking()).isZero();
        assertThat(trading.slowestMillis()).isLessThan(1_000);
    }

    /** Waves follow each other so closely that commands wait most of the time. Flow control must not take that for an overload. */
    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void aBusyClientKeepsItsShareBesideAStreamOfWavesAndRecoversAfterIt(Protocols protocol) {
        market = new Market(protocol, Market.MACHINE, 20);
        for (Client<Book> client : List.of(market.replica(market.leader()), market.replica(market.follower()))) {
            long before = market.throughput(client, 2_000);
            long during = 0;
            for (int wave = 0; wave < 6; wave++) {
                market.plan(Plan.wave(100, 5_000));
                during += market.throughput(client, 1_000);
            }
            market.sim.runFor(1_000);
            long after = market.throughput(client, 2_000);
            assertThat(during / 6).isGreaterThan(before / 4);
            assertThat(after).isGreaterThan(before * 9 / 10);
        }
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void endlessTimersHoldCommandsOnlyOnce(Protocols protocol) {
        market = new Market(protocol);
        tradeBeside(new Plan(true, 200, 0, 5_000, 1), 3_000);
        assertThat(market.trade(market.replicas(), 5_000).slowestMillis()).isLessThan(600);
        assertThat(longWaves()).isOne();
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void distantNodesKeepTheOrder(Protocols protocol) {
        market = new Market(protocol, Market.MACHINE, 100);
        assertThat(tradeBeside(Plan.wave(200, 0), 2_500).overtaking()).isZero();
        Trading steady = tradeBeside(new Plan(true, 1_000, 4_000, 0, 0), 5_000);
        assertThat(steady.overtaking()).isZero();
        assertThat(steady.slowestMillis()).isLessThan(1_000);
        assertThat(longWaves()).isZero();
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void timersThatFailAloneHoldNoLaterCommand(Protocols protocol) {
        market = new Market(protocol, Market.MACHINE.failingAlone(), 0);
        assertThat(tradeBeside(Plan.wave(500, 100), 2_000).overtaking()).isZero();
        tradeBeside(Plan.wave(3, -1), 3_000);
        assertThat(pendingTimers()).isZero();
        assertThat(market.trade(market.replicas(), 500).slowestMillis()).isLessThan(100);
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void aLeaderWhoseStateMachineHangsHoldsCommandsOnlyASecond(Protocols protocol) {
        market = new Market(protocol);
        market.plan(Plan.wave(10, 0));
        Hang.applier(market.sim.node(market.leader()), 20_000_000);
        assertThat(market.trade(List.of(market.replica(market.follower())), 3_000)
                        .slowestMillis())
                .isBetween(900L, 1_200L);
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void aLeaderThatHangsAfterAnOutageLetsNoCommandExpire(Protocols protocol) {
        market = new Market(protocol);
        market.plan(Plan.wave(10, 0));
        market.sim.names().forEach(market.sim::crash);
        market.sim.runFor(5_000);
        market.sim.names().forEach(market.sim::restart);
        market.sim.runUntil(() -> market.sim.leader().isPresent(), 20_000);
        String hung = market.leader();
        Hang.applier(market.sim.node(hung), 600_000_000);
        Client<Book> follower = market.replica(market.follower());
        assertThat(market.await(follower.propose(new Market.Trade()))).isInstanceOf(Outcome.Decided.class);
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void aDegradedLeaderHoldsNoCommand(Protocols protocol) {
        market = new Market(protocol, Market.MACHINE.command(5, Break.class), 0);
        market.world.expectsDegraded = true;
        market.plan(Plan.wave(10, 0));
        String leader = market.leader();
        Client<Book> follower = market.replica(market.follower());
        market.sim.runFor(950);
        Break.IS_ARMED.set(true);
        market.await(market.replica(leader).propose(new Break()));
        assertThat(market.replica(leader).status().health().state()).isEqualTo(Health.State.DEGRADED);
        assertThat(market.trade(List.of(follower), 3_000).slowestMillis()).isLessThan(900);
    }

    /** Throws only on the replica that applies it first. */
    record Break() implements Command<Book, Void> {
        static final AtomicBoolean IS_ARMED = new AtomicBoolean();

        @Override
        public Void apply(Book book, Context context) {
            if (IS_ARMED.getAndSet(false)) {
                throw new IllegalStateException("a fault of one node");
            }
            return null;
        }
    }
}
