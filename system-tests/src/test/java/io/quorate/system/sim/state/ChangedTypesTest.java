package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two releases give one number to commands whose components have another order. */
class ChangedTypesTest {
    private static final String EDIT = "has moved from position";
    private static final StateMachine<Account> FIRST = StateMachine.of(Account::new);
    private static final StateMachine<Account> RIGHT = FIRST.command(1, Open.class);
    private static final StateMachine<Account> WRONG = FIRST.command(1, Swapped.class);

    private SimCluster cluster;

    static final class Account {
        long balance;
    }

    record Open(long balance, long limit) implements Command<Account, Long> {
        @Override
        public Long apply(Account state, Context context) {
            return state.balance = balance;
        }
    }

    record Swapped(long limit, long balance) implements Command<Account, Long> {
        @Override
        public Long apply(Account state, Context context) {
            return state.balance = balance;
        }
    }

    private void form(Protocols protocol, int nodes, StateMachine<Account> release) {
        form(SimSetup.of(protocol.factory(), 1).withNodes(nodes), release);
    }

    private void form(SimSetup setup, StateMachine<Account> release) {
        cluster = new SimCluster(setup, Optional.of(release));
        until(() -> cluster.names().stream().allMatch(this::serves));
    }

    private void until(BooleanSupplier done) {
        assertThat(cluster.runUntil(done, 30_000)).as(cluster::statuses).isTrue();
    }

    private boolean serves(String node) {
        return cluster.replicaStatus(node).filter(ReplicaStatus::canServe).isPresent();
    }

    private String health(String node) {
        return cluster.replicaStatus(node)
                .map(status -> status.health().detail())
                .orElse("");
    }

    private void restart(String node, StateMachine<Account> release) {
        cluster.crash(node);
        cluster.restart(node, release);
    }

    private void upgrade(String node, StateMachine<Account> release) {
        restart(node, release);
        until(() -> serves(node));
    }

    private void awaitRefusal(String node) {
        until(() -> {
            assertThat(cluster.replicaStatus(node).map(ReplicaStatus::applied).orElse(0L))
                    .isZero();
            return !cluster.isUp(node);
        });
        assertThat(cluster.directories().haltReason(node).orElseThrow()).contains(node + " does not take part", EDIT);
    }

    @ParameterizedTest
    @EnumSource
    void aDirectoryRefusesTheWrongReleaseAndStillRunsTheRightOne(Protocols protocol) {
        form(protocol, 1, RIGHT);
        assertThatThrownBy(() -> restart("n1", WRONG))
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.subject()).isEqualTo(StartException.Subject.TYPES))
                .hasMessageContainingAll("n1 does not start", EDIT);
        upgrade("n1", RIGHT);
    }

    @ParameterizedTest
    @EnumSource
    void anEmptyDirectoryWithTheWrongReleaseHaltsAndKeepsNoTrace(Protocols protocol) {
        form(protocol, 3, RIGHT);
        cluster.join("n4");
        restart("n4", WRONG);
        CompletableFuture<?> added = cluster.replica("n1")
                .orElseThrow()
                .addLearner(NodeId.of("n4"), true)
                .result()
                .toCompletableFuture();
        awaitRefusal("n4");
        upgrade("n4", RIGHT);
        until(added::isDone);
    }

    /** The log of n2 may get the commands of n1, whatever release n2 runs. */
    @ParameterizedTest
    @EnumSource
    void aMemberRemembersTheTypesOfOthers(Protocols protocol) {
        form(protocol, 3, FIRST);
        cluster.crash("n3");
        upgrade("n1", RIGHT);
        cluster.runFor(100);
        cluster.crash("n1");
        assertThatThrownBy(() -> restart("n2", WRONG)).hasMessageContaining(EDIT);
        restart("n2", FIRST);
        restart("n3", WRONG);
        awaitRefusal("n3");
    }

    /** A link that fails in one direction keeps its connection, so no new one brings the types. */
    @ParameterizedTest
    @EnumSource
    void aMemberRemembersTypesWhoseFirstMessageWasLost(Protocols protocol) {
        form(protocol, 3, FIRST);
        cluster.crash("n3");
        restart("n1", RIGHT);
        cluster.runFor(1_000); // It has the answer of n2, and still waits for n3.
        cluster.cutOneWay("n1", "n2");
        cluster.runFor(3_000);
        cluster.heal();
        cluster.runFor(10_000);
        cluster.crash("n1");
        assertThatThrownBy(() -> restart("n2", WRONG)).hasMessageContaining(EDIT);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void ofReleasesThatStartTogetherOnlyThatWithAQuorumTakesPart(Protocols protocol) {
        for (long seed = 1; seed <= 10; seed++) { // The order of the first answers matters.
            form(SimSetup.of(protocol.factory(), seed).withNodes(5), FIRST);
            startTwoReleases();
        }
    }

    private void startTwoReleases() {
        cluster.names().forEach(cluster::crash);
        List.of("n1", "n2").forEach(node -> restart(node, WRONG));
        List.of("n3", "n4").forEach(node -> restart(node, RIGHT));
        cluster.runFor(15_000);
        assertThat(List.of("n1", "n2", "n3", "n4"))
                .allSatisfy(node -> assertThat(health(node)).contains("starts with other types", EDIT));
        restart("n5", RIGHT);
        awaitRefusal("n1");
        awaitRefusal("n2");
        until(() -> List.of("n3", "n4", "n5").stream().allMatch(this::serves));
    }

    @ParameterizedTest
    @EnumSource
    void runningMembersReportAConflictUntilOneIsGone(Protocols protocol) {
        form(protocol, 3, FIRST);
        cluster.crash("n3");
        restart("n1", RIGHT);
        cluster.runFor(1_000); // It has the answer of n2, and still waits for n3.
        cluster.isolate("n1");
        upgrade("n3", WRONG);
        cluster.runFor(3_000);
        cluster.heal();
        until(() -> health("n1").contains(EDIT) && health("n3").contains("conflicts with the types that n1 remembers"));
        cluster.crash("n1");
        until(() -> serves("n3") && health("n3").isEmpty());
    }
}
