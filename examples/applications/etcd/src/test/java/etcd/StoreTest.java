package etcd;

import static etcd.Requests.QUOTA;
import static etcd.Requests.command;
import static etcd.Requests.delete;
import static etcd.Requests.get;
import static etcd.Requests.put;
import static etcd.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.TxnResponse;
import io.quorate.api.Command;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the state machine without sockets, in the simulator's virtual time. */
class StoreTest {
    private TestCluster<Keys> cluster = TestCluster.of(3, EtcdMachine.MACHINE);

    private <R> R propose(Refusable<R> command) {
        return cluster.replica(cluster.leader())
                .propose(command)
                .join()
                .orThrow()
                .orThrow();
    }

    private <R> R read(Function<Keys, R> question) {
        return cluster.replica(cluster.leader()).<R>read(question).join().orThrow();
    }

    private long count(String key) {
        return read(new RangeQuery(get(key).build())::answer).getCount();
    }

    @Test
    void replicasStayEqualAcrossSnapshots() {
        List<Command<Keys, ?>> commands = List.of(
                new Announce("n1", "http://n1", "etcd", 0),
                new Leases.Grant(7, 10, QUOTA),
                command(put("a/1", "x").setLease(7), put("a/2", "y").setLease(7)),
                command(put("a/1", "z"), get("a/")),
                command(delete("a/1").setPrevKv(true)),
                new Compaction.Begin(4),
                new Compaction.Step(),
                new Leases.Renew(7),
                new Leases.TimeToLive(7, true),
                new Leases.Revoke(7),
                new Announce("n1", "http://n1", "restored", 0));

        StateMachineCheck.run(
                EtcdMachine.MACHINE,
                commands,
                Keys::usedBytes,
                Keys::size,
                keys -> keys.keysOf(7).size(),
                keys -> new RangeQuery(get("a/").build()).answer(keys).toString());
        StateMachineCheck.extremes(EtcdMachine.MACHINE, commands);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void aLeaseOutlivesItsLeaderAndEndsWithAllItsKeysInOneRevision(String protocol) {
        cluster = TestCluster.of(3, EtcdMachine.MACHINE, protocol, 1);
        long lease = propose(new Leases.Grant(0, 60, QUOTA)).getID();
        Stream.of("a/1", "a/2", "a/3")
                .forEach(key -> propose(command(put(key, "x").setLease(lease))));
        long revision = propose(command(put("a/3", "detached"))).getHeader().getRevision();
        cluster.advance(Duration.ofSeconds(50));
        assertThat(propose(new Leases.Renew(lease)).getTTL()).isEqualTo(60);

        List.of("n1", "n2", "n3").forEach(cluster::restartFromSnapshot);
        cluster.changeLeader();
        cluster.advance(Duration.ofSeconds(50));
        assertThat(propose(new Leases.TimeToLive(lease, true)).getTTL()).isBetween(1L, 10L);
        assertThat(count("a/")).isEqualTo(3);
        cluster.advance(Duration.ofSeconds(15));

        assertThat(count("a/")).isEqualTo(1);
        assertThat(read(Keys::header).getRevision()).isEqualTo(revision + 1);
        assertThat(propose(new Leases.Renew(lease)).getTTL()).isZero();
    }

    @Test
    void aRevokedLeaseDoesNotEndItsSuccessor() {
        propose(new Leases.Grant(7, 10, QUOTA));
        propose(new Leases.Revoke(7));
        propose(new Leases.Grant(7, 9_000_000_000L, QUOTA));
        propose(command(put("a", "x").setLease(7)));

        cluster.advance(Duration.ofSeconds(20));

        assertThat(count("a")).isEqualTo(1);
    }

    @Test
    void aFullStoreRefusesWritesUntilADeletionIsCompacted() {
        long quota = 2 * (Keys.OVERHEAD + 3);
        Transaction.Execute two =
                new Transaction.Execute(txn(put("a/1", ""), put("a/2", "")).build(), quota);
        propose(two);
        assertThatThrownBy(() -> propose(two)).hasMessageContaining("database space exceeded");
        assertThatThrownBy(() -> propose(new Leases.Grant(0, 10, quota)))
                .hasMessageContaining("database space exceeded");

        TxnResponse deleted = propose(new Transaction.Execute(txn(delete("a/")).build(), quota));
        propose(new Compaction.Begin(deleted.getHeader().getRevision()));

        assertThat(propose(two).getSucceeded()).isTrue();
    }

    @Test
    void overlappingCompactionsFreeEverythingInStepsAcrossARestart() {
        Transaction.Execute hundred = command(
                IntStream.range(0, 100).mapToObj(i -> put("a/" + i, "x")).toArray(Message.Builder[]::new));
        IntStream.range(0, 50).forEach(any -> propose(hundred));
        long deleted = propose(command(delete("a/"))).getHeader().getRevision();
        propose(command(put("b", "x")));
        Function<Keys, Integer> versions =
                keys -> keys.historyFrom(Keys.Position.startOf(0)).size();
        CompletableFuture<Integer> afterFirstStep = cluster.replica(cluster.leader())
                .await(keys -> keys.compaction.revision() > 0 ? Optional.of(versions.apply(keys)) : Optional.empty());

        propose(new Compaction.Begin(deleted));
        assertThat(afterFirstStep.join()).isGreaterThan(5_000 - Compaction.VERSIONS_PER_STEP);
        propose(new Compaction.Begin(deleted + 1));
        List.of("n1", "n2", "n3").forEach(cluster::restartFromSnapshot);
        cluster.advance(Duration.ofSeconds(2));

        assertThat(read(versions)).isEqualTo(1);
        assertThat(read(Keys::size)).isEqualTo(1);
        assertThat(count("b")).isEqualTo(1);
    }
}
