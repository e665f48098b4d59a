package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Codec;
import io.quorate.api.Context;
import io.quorate.coordination.CoordinationState.Key;
import io.quorate.coordination.CoordinationState.Write;
import io.quorate.coordination.PrefixQueries.PrefixChange;
import io.quorate.coordination.PrefixQueries.Scope;
import io.quorate.coordination.VersionedMap.Versioned;
import io.quorate.testkit.TestCluster;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists and watches maps and locks by prefix. {@link WatchFaultsTest} adds stalled links and lost history. */
@Tag("slow")
class PrefixTest {
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final List<String> ODD_KEYS =
            List.of("", "\0", "a", "a\0", "a/1", "a😀", "a\uffff", "a\uffff\uffffz", "b", "\ud83d", "😀", "\uffff");

    private final TestCluster<CoordinationState> cluster = TestCluster.of(3, CoordinationState.MACHINE);
    private final Coordination writing = Coordination.of(cluster.client());
    private final VersionedMap<String> writer = writing.map("m", Codec.text());
    private final AtomicInteger decoded = new AtomicInteger();

    private Coordination at(String place) {
        return Coordination.of(place.equals("client") ? cluster.client() : cluster.replica(place));
    }

    /** Each value that arrives is decoded, so the codec counts the downloads. */
    private VersionedMap<String> mapAt(String place) {
        return at(place).map("m", new Codec<>() {
            @Override
            public byte[] encode(String value) {
                return Codec.text().encode(value);
            }

            @Override
            public String decode(ByteBuffer bytes) {
                decoded.incrementAndGet();
                return Codec.text().decode(bytes);
            }
        });
    }

    private void put(String key, String value) {
        writer.put(key, value).join().orThrow();
    }

    private void remove(String key) {
        writer.remove(key, writer.get(key).join().orThrow().orElseThrow().version())
                .join()
                .orThrow();
    }

    private <T> CompletableFuture<T> waiting(CompletableFuture<T> watch) {
        put("other", "noise");
        cluster.advance(Duration.ofSeconds(1));
        assertThat(watch).isNotDone();
        return watch;
    }

    private static List<List<String>> pages(VersionedMap<String> map, String prefix, int limit) {
        List<List<String>> pages = new ArrayList<>();
        var page = map.list(prefix, Optional.empty(), limit).join().orThrow();
        while (!page.isEmpty()) {
            pages.add(List.copyOf(page.keySet()));
            page = map.list(prefix, Optional.of(page.lastKey()), limit).join().orThrow();
        }
        return pages;
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "n2"})
    void anyKeyOrLockIsListedUnderEachOfItsPrefixes(String place) throws InterruptedException {
        for (String key : ODD_KEYS) {
            put(key, "value");
            writing.map("m\0", Codec.text())
                    .put(key + "x", "of the next map")
                    .join()
                    .orThrow();
            writing.lock(key).acquire(LEASE);
        }
        writing.compete("role/a", LEASE);
        VersionedMap<String> map = mapAt(place);
        Coordination reader = at(place);

        for (String prefix : ODD_KEYS) {
            List<String> expected =
                    ODD_KEYS.stream().filter(key -> key.startsWith(prefix)).toList();
            assertThat(pages(map, prefix, 1))
                    .isEqualTo(expected.stream().map(List::of).toList());
            assertThat(map.watchPrefix(prefix, Map.of()).join().keySet()).containsExactlyElementsOf(expected);
            assertThat(reader.listLocks(prefix, Optional.empty(), 99)
                            .join()
                            .orThrow()
                            .keySet())
                    .containsExactlyElementsOf(expected);
        }
        assertThat(map.list("b", Optional.of("a"), 9).join().orThrow()).containsOnlyKeys("b");
        assertThatThrownBy(() -> map.list("", Optional.empty(), 0).join()).hasMessageContaining("at least 1");
    }

    @Test
    void moreDataThanFitsIntoAnAnswerArrivesInPages() {
        IntStream.range(0, 12).forEach(i -> put("big/" + i, "x".repeat(400_000)));
        VersionedMap<String> map = mapAt("client");

        assertThat(map.watchPrefix("big/", Map.of()).join()).hasSize(12);
        assertThat(decoded).hasValue(12);
        assertThat(pages(map, "big/", 100)).hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "n2"})
    void aWatcherOfManyKeysDownloadsOnlyTheChangedValues(String place) {
        IntStream.range(0, 10_000)
                .mapToObj(i -> writer.put("k/" + i, "old"))
                .toList()
                .forEach(write -> write.join().orThrow());
        VersionedMap<String> map = mapAt(place);
        var first = map.watchPrefix("k/", Map.of()).join();
        decoded.set(0);

        var watch = waiting(map.watchPrefix("k/", first));
        put("k/7", "new");
        assertThat(watch.join().get("k/7").value()).isEqualTo("new");

        remove("k/8");
        put("k/added", "new");
        var third = map.watchPrefix("k/", watch.join()).join();
        assertThat(third).hasSize(10_000).containsKey("k/added").doesNotContainKey("k/8");

        remove("k/added");
        assertThat(map.watchPrefix("k/", third).join()).hasSize(9_999);
        assertThat(decoded).hasValue(2);
        assertThat(first.get("k/7").value()).isEqualTo("old");
    }

    @Test
    void aMapThatIsNoPreviousResultIsComparedByItsContent() {
        put("k/1", "a");
        VersionedMap<String> map = mapAt("client");
        var listed = map.list("k/", Optional.empty(), 9).join().orThrow();
        var sameVersion = Map.of("k/1", new Versioned<>(listed.get("k/1").version(), "from another history"));

        assertThat(map.watchPrefix("k/", sameVersion).join()).isEqualTo(listed);
        var watch = waiting(map.watchPrefix("k/", listed));
        remove("k/1");
        assertThat(watch.join()).isEmpty();
    }

    @Test
    void aReplicaThatLagsListsNothingAndReportsNothingOlder() {
        String lagging = cluster.leader().equals("n1") ? "n2" : "n1";
        VersionedMap<String> map = mapAt(lagging);
        cluster.isolate(lagging);
        mapAt(cluster.leader()).put("k/1", "a").join().orThrow();
        var watch = map.watchPrefix(
                "k/", mapAt(cluster.leader()).watchPrefix("k/", Map.of()).join());

        assertThat(map.list("k/", Optional.empty(), 9).join().isRetryable()).isTrue();
        cluster.heal();
        assertThat(waiting(watch)).isNotDone();
        put("k/2", "b");
        assertThat(watch.join()).containsOnlyKeys("k/1", "k/2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "n2"})
    void aLockWatchReportsHoldersButNoWaitersOrRenewals(String place) throws InterruptedException {
        Coordination reader = at(place);
        Lease first = writing.lock("svc/a").acquire(Duration.ofSeconds(1));
        var held = reader.watchLocks("svc/", Map.of()).join();
        assertThat(held).isEqualTo(Map.of("svc/a", first.number()));

        Client<CoordinationState> dying = cluster.client();
        var second = Coordination.of(dying).lock("svc/a").request(Duration.ofSeconds(2));
        var handOver = waiting(reader.watchLocks("svc/", held));
        first.close();
        assertThat(handOver.join()).isEqualTo(Map.of("svc/a", second.join().number()));

        dying.close();
        cluster.advance(Duration.ofSeconds(3));
        assertThat(reader.watchLocks("svc/", handOver.join()).join()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatHasJustLoadedASnapshotReportsFencingNumbers(boolean lists) throws InterruptedException {
        Lease lease = writing.lock("svc/a").acquire(LEASE);
        cluster.restartFromSnapshot("n2");

        Map<String, Long> held = lists
                ? at("n2").listLocks("svc/", Optional.empty(), 9).join().orThrow()
                : at("n2").watchLocks("svc/", Map.of()).join();

        assertThat(held).isEqualTo(Map.of("svc/a", lease.number()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "n2"})
    void closingTheCoordinationEndsAllItsWatches(String place) {
        Coordination reader = at(place);
        VersionedMap<String> map = reader.map("m", Codec.text());
        var open = List.of(map.watch("k", 0), map.watchPrefix("k", Map.of()), waiting(reader.watchLocks("", Map.of())));

        reader.close();

        open.forEach(watch -> assertThatThrownBy(() -> watch.getNow(null)).hasMessageContaining("closed"));
        assertThatThrownBy(() -> map.watch("k", 0).join()).hasMessageContaining("closed");
    }

    @Test
    void aWatchOfTooManyKeysNamesTheLimit() {
        CoordinationState state = new CoordinationState();
        var context = (Context) Proxy.newProxyInstance(
                Context.class.getClassLoader(), new Class<?>[] {Context.class}, (proxy, method, none) -> 1L);
        Consumer<String> write =
                key -> new Write(new Key("m", key), Optional.empty(), Optional.of(new byte[0])).apply(state, context);
        IntStream.range(0, 50_000).forEach(i -> write.accept("k" + i));
        PrefixChange query = new PrefixChange(new Scope(Optional.of("m"), "k"), 1, 50_000, false);
        assertThat(query.ask(state)).isEmpty();

        write.accept("k");

        assertThatThrownBy(() -> query.ask(state)).hasMessageContainingAll("more than 50000", "longer prefixes");
    }
}
