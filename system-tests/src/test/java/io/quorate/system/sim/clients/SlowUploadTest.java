package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.internal.lanes.Renewal;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A process holds a lease while it uploads over a slow link. */
@Tag("search")
class SlowUploadTest {
    /** Two connections share 2 Mbit/s. */
    private static final long BYTES_PER_SECOND = 125_000;

    static final class Tally {
        long count;
    }

    record Put(byte[] value) implements Command<Tally, Long> {
        @Override
        public Long apply(Tally tally, Context context) {
            return ++tally.count;
        }
    }

    record Renew(long leaseMillis) implements Command<Tally, Long>, Renewal {
        @Override
        public Long apply(Tally tally, Context context) {
            return tally.count;
        }
    }

    private static final StateMachine<Tally> MACHINE =
            StateMachine.of(Tally::new).command(1, Put.class).command(2, Renew.class);

    private final SimCluster cluster =
            new SimCluster(SimSetup.of(Quorate.with().protocol("raft"), 1).withNodes(1), Optional.of(MACHINE));

    private SimClient<Tally> connect() {
        SimClient<Tally> process = new SimClient<>(cluster, MACHINE, cluster.names());
        process.moveAway(20);
        assertThat(isRenewedWithin(process.client(), 10_000)).isTrue();
        process.limitUpload(BYTES_PER_SECOND);
        return process;
    }

    private boolean isRenewedWithin(Client<Tally> client, long millis) {
        CompletableFuture<Outcome<Long>> outcome = client.propose(new Renew(10_000));
        return cluster.runUntil(outcome::isDone, millis) && outcome.join() instanceof Outcome.Decided;
    }

    private void keepUploading(Client<Tally> client) {
        var unused = client.propose(new Put(new byte[8192]))
                .thenRun(() -> cluster.at(cluster.nowMillis() + 100, () -> keepUploading(client)));
    }

    @Test
    void anUploadDelaysItsOwnRenewalsByLessThanTwoSeconds() {
        Client<Tally> uploads = connect().client();
        Client<Tally> locks = connect().client();
        for (int open = 0; open < 500; open++) {
            keepUploading(uploads);
        }

        for (int renewals = 0; renewals < 5; renewals++) {
            cluster.runFor(3_000);
            assertThat(isRenewedWithin(locks, 200)).isTrue();
        }
        assertThat(isRenewedWithin(uploads, 2_000)).isTrue();
    }
}
