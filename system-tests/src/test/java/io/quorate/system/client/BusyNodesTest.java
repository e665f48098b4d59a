package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.client.internal.ClientDialer;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.spi.plugin.Dialer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Remote clients of nodes that are full, or busy with a query. Only a real thread can be in the middle of a query. */
@Tag("slow")
@Timeout(90)
class BusyNodesTest {
    private static final String ALLOW = "clients.allow.anonymous = [Count, Report, coordination]";

    /** Lets the first report wait. */
    static final class Desk {
        private long count;
        private final transient BusyNodesTest test;

        Desk(BusyNodesTest test) {
            this.test = test;
        }
    }

    record Count() implements Command<Desk, Long> {
        @Override
        public Long apply(Desk desk, Context context) {
            return ++desk.count;
        }
    }

    record Report() implements Query<Desk, Long> {
        @Override
        public Long ask(Desk desk) {
            if (desk.test.reports.incrementAndGet() == 1) {
                desk.test.release.join();
            }
            return desk.count;
        }
    }

    private final AtomicInteger reports = new AtomicInteger();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final StateMachine<Desk> machine = StateMachine.of(() -> new Desk(this))
            .command(1, Count.class)
            .query(2, Report.class)
            .with(100, Coordination.MACHINE);

    @TempDir
    private Path directory;

    private Members<Desk> members;

    @AfterEach
    void stop() {
        release.complete(null);
        members.close();
    }

    private Client<Desk> connect() {
        return Clients.to(members.address("n1")).deadline(Members.TIMEOUT).connect(machine);
    }

    /** The query also outlasts the node's own deadline for reads. */
    @Test
    void aSlowQueryRunsOnceAndOnlyTheOtherClientsMove() {
        members = new Members<>(directory, 3, machine, ALLOW + ", limits.deadline = 1s");
        try (Client<Desk> slow = connect();
                Client<Desk> other = connect()) {
            other.propose(new Count()).join().orThrow();
            CompletableFuture<Outcome<Long>> report = slow.query(new Report());
            await().atMost(Members.TIMEOUT).until(() -> reports.get() == 1);
            members.replica("n2").propose(new Count()).join();

            assertThat(other.propose(new Count()).join()).isInstanceOf(Outcome.Decided.class);
            assertThat(members.replica("n1").status().canServe()).isFalse();
            release.complete(null);

            assertThat(report.join().orThrow()).isEqualTo(1);
            assertThat(slow.query(new Report()).join().orThrow()).isGreaterThan(1);
            assertThat(reports).hasValue(2);
        }
    }

    @Test
    @Tag("search")
    void aQueryThatOutlastsTheDeadlineInvitesNoRetry() {
        members = new Members<>(directory, 1, machine, ALLOW);
        try (Client<Desk> client = Clients.to(members.address("n1")).connect(machine)) {
            client.propose(new Count()).join().orThrow();

            Outcome<Long> late = client.query(new Report()).join();

            assertThat(late.toString()).contains("raise Clients.deadline");
            assertThat(late.isRetryable()).isFalse();
        }
    }

    @Test
    @Tag("search")
    void aHolderLeavesTheNodeThatIsBusyWithItsOwnQuery() throws InterruptedException {
        members = new Members<>(directory, 3, machine, ALLOW);
        try (Client<Desk> client = connect();
                Coordination locks = Coordination.of(client);
                Lease lease = locks.lock("report").acquire(Duration.ofSeconds(15))) {
            assertThat(client.query(new Report()).join().orThrow()).isZero();

            assertThat(lease.held()).isTrue();
            assertThat(reports).hasValue(2);
        }
    }

    @Test
    void behindOneAddressAClientPassesAFullNode() {
        members = new Members<>(directory, 2, machine, ALLOW + ", clients.max = 1");
        List<String> targets = List.of("n1", "n1", "n1", "n1", "n2");
        AtomicInteger turn = new AtomicInteger();
        Dialer balancer = (address, timeout) ->
                new ClientDialer().dial(members.address(targets.get(turn.getAndIncrement() % targets.size())), timeout);
        try (Client<Desk> first = connect();
                Client<Desk> second = Clients.to(members.address("n1"))
                        .dialer(balancer)
                        .deadline(Members.TIMEOUT)
                        .connect(machine)) {
            first.propose(new Count()).join().orThrow();

            assertThat(second.propose(new Count()).join().orThrow()).isEqualTo(2);
        }
    }
}
