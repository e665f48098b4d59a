package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Codec;
import io.quorate.coordination.CoordinationState.Granted;
import io.quorate.coordination.VersionedMap.Versioned;
import io.quorate.internal.lanes.VirtualProcess;
import io.quorate.testkit.TestCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The watches for keys of a map, and those for the locks of a remote client. */
@Tag("slow")
class WatchesTest {
    private static final Duration MOMENT = Duration.ofMillis(100);
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final int CLIENT_WATCHES = 64;

    private final TestCluster<CoordinationState> cluster = TestCluster.of(3, CoordinationState.MACHINE);
    private final VersionedMap<String> writer = map(cluster.leader());
    private int queries;

    private Client<CoordinationState> client(String place) {
        return place.equals("client") ? cluster.client() : cluster.replica(place);
    }

    private VersionedMap<String> map(String place) {
        return Coordination.of(client(place)).map("settings", Codec.text());
    }

    private Versioned<String> put(String key, String value) {
        writer.put(key, value).join().orThrow();
        return writer.get(key).join().orThrow().orElseThrow();
    }

    private String follower() {
        return cluster.leader().equals("n1") ? "n2" : "n1";
    }

    private <T> CompletableFuture<T> waiting(CompletableFuture<T> watch) {
        put("other", "noise");
        cluster.advance(MOMENT);
        assertThat(watch).isNotDone();
        return watch;
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "n2"})
    void aWatchReportsCreationChangeAndRemoval(String place) {
        VersionedMap<String> map = map(place);

        var watch = waiting(map.watch("k", 0));
        Versioned<String> first = put("k", "a");
        assertThat(watch.join()).contains(first);

        watch = waiting(map.watch("k", first.version()));
        Versioned<String> second = put("k", "a");
        assertThat(watch.join()).contains(second);

        watch = waiting(map.watch("k", second.version()));
        writer.remove("k", second.version()).join().orThrow();
        assertThat(watch.join()).isEmpty();

        assertThat(map.watch("k", second.version()).join())
                .as("removed before the call")
                .isEmpty();
        Versioned<String> third = put("k", "a");
        assertThat(map.watch("k", second.version()).join())
                .as("created again before the call")
                .contains(third);
    }

    @Test
    void aReplicaThatLagsReportsNothingOlderThanTheCallerKnows() {
        String lagging = follower();
        VersionedMap<String> map = map(lagging);
        put("changed", "old");
        Versioned<String> removed = put("removed", "old");
        cluster.advance(MOMENT);
        cluster.isolate(lagging);
        writer.remove("removed", removed.version()).join().orThrow();

        var ofCreated = map.watch("created", put("created", "known").version());
        var ofChanged = map.watch("changed", put("changed", "known").version());
        var ofRemoved = map.watch("removed", 0);
        map.get("k").join();
        assertThat(map.get("k").join().isRetryable())
                .as("the first reads have failed")
                .isTrue();
        cluster.heal();

        assertThat(Optional.of(put("created", "new"))).isEqualTo(ofCreated.join());
        assertThat(Optional.of(put("changed", "new"))).isEqualTo(ofChanged.join());
        assertThat(Optional.of(put("removed", "new"))).isEqualTo(ofRemoved.join());
    }

    @Test
    void theWatchOfAClientSurvivesTheRestartOfEachNode() {
        var watch = waiting(map("client").watch("k", 0));

        cluster.restartFromSnapshot("n1");
        cluster.restartFromSnapshot("n2");
        cluster.restartFromSnapshot("n3");

        assertThat(Optional.of(put("k", "a"))).isEqualTo(watch.join());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWatchThatIsCancelledOrTimesOutFreesItsPlace(boolean isCancelled) {
        Client<CoordinationState> client = cluster.client();
        VersionedMap<String> map = Coordination.of(client).map("settings", Codec.text());
        occupy(client, CLIENT_WATCHES - 1);
        var last = waiting(map.watch("k", 0));
        assertThatThrownBy(map.watch("k", 0)::join).hasMessageContainingAll("64 watches", "cancel its future");

        assertThat(isCancelled ? last.cancel(false) : last.completeExceptionally(new TimeoutException()))
                .isTrue();

        var next = waiting(map.watch("k", 0));
        assertThat(Optional.of(put("k", "a"))).isEqualTo(next.join());
    }

    @Test
    void aKeyThatHasAlreadyChangedNeedsNoFreeWatch() {
        Client<CoordinationState> client = cluster.client();
        occupy(client, CLIENT_WATCHES);
        Versioned<String> present = put("k", "a");

        assertThat(Coordination.of(client)
                        .map("settings", Codec.text())
                        .watch("k", 0)
                        .join())
                .contains(present);
    }

    @Test
    void aWatchFailsWithItsReplica() {
        String node = follower();
        VersionedMap<String> map = map(node);
        var watching = waiting(map.watch("k", 0));
        cluster.isolate(node);
        var retrying = map.watch("k", 0);
        map.get("k").join();

        cluster.stop(node);

        assertThatThrownBy(watching::join).cause().hasMessageContaining("closed");
        assertThatThrownBy(retrying::join).cause().hasMessageContaining("closed");
    }

    private static void occupy(Client<CoordinationState> client, int watches) {
        for (int i = 0; i < watches; i++) {
            assertThat(client.watch(new Granted("never", new UUID(0, 0)))).isNotDone();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {CLIENT_WATCHES - 1, CLIENT_WATCHES})
    @SuppressWarnings("unchecked") // The proxy has the interface of the client.
    void aClientPollsForItsLockOnlyIfItHasNoWatchLeft(int used) throws InterruptedException {
        var process = ((VirtualProcess.Source) cluster.client()).startProcess(CoordinationState.MACHINE);
        var counting = (Client<CoordinationState>) Proxy.newProxyInstance(
                Client.class.getClassLoader(), new Class<?>[] {Client.class}, (proxy, method, arguments) -> {
                    queries += method.getName().equals("query") ? 1 : 0;
                    return method.invoke(process.client(), arguments);
                });
        occupy(counting, used);
        Lease held = Coordination.of(cluster.replica("n1")).lock("a").acquire(LEASE);
        var worker = new Coordination(counting, new TestClusterThread(process), process.identity());
        CompletableFuture<Lease> next = waiting(worker.lock("a").request(LEASE));

        held.close();
        cluster.advance(MOMENT);

        assertThat(next).isCompleted();
        assertThat(queries > 0).as("has polled").isEqualTo(used == CLIENT_WATCHES);
    }
}
