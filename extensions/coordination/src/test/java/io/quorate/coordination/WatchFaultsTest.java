package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Codec;
import io.quorate.api.Outcome;
import io.quorate.coordination.VersionedMap.Versioned;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The watch loops of a remote client, under faults that a search rarely sets up. */
@Tag("slow")
class WatchFaultsTest {
    private final SimCluster cluster = new SimCluster(
            SimSetup.of(Quorate.with().protocol("raft"), 1).withNodes(1), Optional.of(CoordinationState.MACHINE));
    private final SimClient<CoordinationState> process =
            new SimClient<>(cluster, CoordinationState.MACHINE, cluster.names());
    private final RemoteWorker worker = new RemoteWorker(cluster, process, 1, 1_000);
    private final List<String> violations = new ArrayList<>();

    private <T> T await(CompletableFuture<T> future) {
        cluster.runFor(5_000);
        assertThat(future).isDone();
        return future.join();
    }

    private Map<String, Versioned<String>> publish(String value) {
        cluster.runFor(3_000);
        var member = cluster.replica("n1").orElseThrow().part(CoordinationState.MACHINE);
        var outcome =
                await(new Coordination(member, worker, 2).map("m", Codec.text()).put(WatchLoops.KEY, value));
        return Map.of(WatchLoops.KEY, new Versioned<>(((Outcome.Decided<?>) outcome).index(), value));
    }

    /** The long pause lets the client notice the loss between two calls. */
    @ParameterizedTest
    @ValueSource(longs = {0, 30_000})
    void theLoopsReachANewValueThatHasTheOldVersion(long pauseMillis) {
        new SimDisasters(cluster).declareLogsInMemory();
        WatchLoops loops = new WatchLoops(worker, () -> pauseMillis, violations);
        var old = publish("old");
        assertThat(loops.haveReached(old)).isTrue();

        process.cutOff(9_000);
        cluster.crash("n1");
        new SimDisasters(cluster).wipe("sim");
        var present = publish("new");
        assertThat(present.get(WatchLoops.KEY).version())
                .isEqualTo(old.get(WatchLoops.KEY).version());
        cluster.runFor(5_000);
        assertThat(await(loops.map.get(WatchLoops.KEY)).orThrow())
                .as("another reader")
                .contains(present.get(WatchLoops.KEY));
        cluster.runFor(60_000);

        assertThat(loops.haveReached(present)).isTrue();
        assertThat(loops.results()).as("two values for each loop").isEqualTo(4);
        assertThat(violations).isEmpty();
    }

    @Test
    void theLoopsOutlastConnectionsThatStallOneAfterTheOther() {
        var present = publish("value");
        process.moveAway(50);
        process.stall(10_000);
        var plainRead = worker.coordination.counter("any").get();
        WatchLoops loops = new WatchLoops(worker, () -> 0, violations);
        while (!plainRead.isDone()) {
            cluster.runFor(1);
            process.node().ifPresent(node -> process.stall(10_000));
        }
        assertThat(Refusals.isUnmarked(plainRead.join()))
                .as("%s is final", plainRead.join())
                .isTrue();
        cluster.runFor(20_000);

        assertThat(violations).isEmpty();
        assertThat(loops.haveReached(present)).isTrue();
    }

    @Test
    void anIdleWatchMakesTwoCallsAndReceivesNoValue() {
        long version = publish("value").get(WatchLoops.KEY).version();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        VersionedMap<String> map = throughWrapper(calls);
        var known = await(map.watchPrefix(WatchLoops.PREFIX, Map.of()));
        assertThat(calls).anyMatch(call -> String.valueOf(call.getNow(null)).contains("Item["));
        calls.clear();

        var watches = List.of(map.watch(WatchLoops.KEY, version), map.watchPrefix(WatchLoops.PREFIX, known));
        cluster.runFor(60_000);

        assertThat(watches).noneMatch(CompletableFuture::isDone);
        assertThat(calls)
                .hasSize(4)
                .noneMatch(call -> String.valueOf(call.getNow(null)).contains("Item["));
    }

    @Test
    void aPrefixWatchBehindAWrapperStartsOverIfEntriesAreMissing() {
        new SimDisasters(cluster).declareLogsInMemory();
        IntStream.range(0, 6).forEach(round -> publish("old"));
        VersionedMap<String> map = throughWrapper(new ArrayList<>());
        var old = await(map.watchPrefix("", Map.of()));
        cluster.crash("n1");
        new SimDisasters(cluster).wipe("sim");
        publish("new");
        await(map.put("another", "new")).orThrow();

        assertThat(await(map.watchPrefix("", old)).values())
                .extracting(Versioned::value)
                .containsExactly("new", "new");
    }

    @SuppressWarnings("unchecked") // The proxy has the interface of the client.
    private VersionedMap<String> throughWrapper(List<CompletableFuture<?>> calls) {
        var recording = (Client<CoordinationState>) Proxy.newProxyInstance(
                Client.class.getClassLoader(), new Class<?>[] {Client.class}, (proxy, method, arguments) -> {
                    Object answer = method.invoke(process.client(), arguments);
                    if (answer instanceof CompletableFuture<?> future) {
                        calls.add(future);
                    }
                    return answer;
                });
        return new Coordination(recording, worker, 3).map("m", Codec.text());
    }
}
