package io.quorate.system.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A simulated cluster that serves clients, with a second state machine for one timer. */
public final class TimedCluster {
    /** Rings once. */
    public static final class Bell {
        static final StateMachine<Bell> MACHINE =
                StateMachine.of(Bell::new).command(1, Wind.class).command(2, Ring.class);

        public boolean hasRung;

        record Wind(long millis) implements Command<Bell, Long> {
            @Override
            public Long apply(Bell bell, Context context) {
                return context.after(Duration.ofMillis(millis), new Ring());
            }
        }

        record Ring() implements Command<Bell, Boolean> {
            @Override
            public Boolean apply(Bell bell, Context context) {
                bell.hasRung = true;
                return true;
            }
        }
    }

    /** The ledger sets no timers in this seed, and the simulator adds no subscribers. */
    private static final long QUIET_SEED = SimSetup.SEED_WITHOUT_SUBSCRIBERS;

    public final SimCluster sim;
    private int commands;

    public TimedCluster(Protocols protocol, int nodes) {
        sim = new SimCluster(
                SimSetup.of(protocol.factory(), QUIET_SEED).withNodes(nodes).withPart(Bell.MACHINE));
        awaitService();
        write();
    }

    public void until(String what, BooleanSupplier done) {
        assertThat(sim.runUntil(done, 20_000)).as(() -> what + sim.statuses()).isTrue();
    }

    public void awaitService() {
        until(
                "service",
                () -> sim.names().stream().allMatch(node -> status(node).canServe()));
    }

    public String leader() {
        until("a leader", () -> sim.leader().isPresent());
        return sim.leader().orElseThrow();
    }

    public ReplicaStatus status(String node) {
        return sim.replicaStatus(node).orElseThrow();
    }

    Operation propose(String node) {
        return sim.propose(node, "c" + ++commands);
    }

    /** Lets the leader decide a command, and returns its time. */
    public long write() {
        Operation command = propose(leader());
        until("a decision", command::isDecided);
        return sim.time().running();
    }

    public void begin(Fault.Kind kind, long millis, String node, int strength) {
        sim.begin(new Fault(sim.nowMillis(), kind, millis, List.of(node), strength));
    }

    public Replica<Bell> bell(String node) {
        return sim.replica(node).orElseThrow().part(Bell.MACHINE);
    }

    public void setTimer(long millis) {
        CompletableFuture<Outcome<Long>> set = bell(leader()).propose(new Bell.Wind(millis));
        until("the timer", set::isDone);
        assertThat(set.join()).isInstanceOf(Outcome.Decided.class);
    }
}
