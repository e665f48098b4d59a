package etcd;

import static etcd.Requests.delete;
import static etcd.Requests.get;
import static etcd.Requests.number;
import static etcd.Requests.put;
import static etcd.Requests.txn;
import static etcd.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.typesafe.config.ConfigFactory;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.quorate.Quorate;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs one node in this process, with clients that misbehave. */
@Timeout(120)
class ServerTest {
    private static final String MEGABYTE = "x".repeat(1 << 20);

    private final ExecutorService executor = Executors.newFixedThreadPool(2);
    private Replica<Keys> replica;
    private ClientPort port;
    private Connection client;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Map<String, String> settings = Map.of(
                "cluster",
                "etcd",
                "node",
                "n1",
                "protocol",
                "raft",
                "members.n1",
                FreePorts.address(),
                "storage-file.directory",
                directory.toString(),
                "limits.command-bytes",
                "2MiB");
        replica = Quorate.start(ConfigFactory.parseMap(settings).atKey("quorate"), EtcdMachine.MACHINE);
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", FreePorts.next());
        port = new ClientPort(new Backend(replica, executor), address, Requests.QUOTA);
        client = new Connection(address.getPort()).awaitService();
    }

    @AfterEach
    void stop() {
        client.close();
        port.drain("the test is over");
        replica.close();
        executor.shutdown();
    }

    private void fill(int megabytes) {
        IntStream.range(0, megabytes)
                .forEach(i -> client.kv.put(put("a/" + i, MEGABYTE).build()));
    }

    private void assertRefused(TxnRequest.Builder request, String reason) {
        assertThatThrownBy(() -> client.kv.txn(request.build())).hasMessageContaining(reason);
    }

    private static TxnRequest.Builder repeated(int count, Message.Builder request) {
        return txn(Collections.nCopies(count, request).toArray(Message.Builder[]::new));
    }

    private static TxnRequest.Builder nested(int depth) {
        return depth == 1 ? txn() : txn(nested(depth - 1));
    }

    private long index() {
        return ((Outcome.Decided<?>) replica.read(Keys::size).join()).index();
    }

    @Test
    void badRequestsNeverReachTheLog() {
        client.kv.txn(nested(8).build());
        long before = index();

        assertRefused(nested(9), "more than eight levels");
        assertRefused(nested(200), "INVALID_ARGUMENT");
        assertRefused(repeated(129, get("a")), "too many operations");
        assertRefused(repeated(20, repeated(20, get("a"))), "too many operations");
        assertRefused(txn(put("a", "x".repeat(1_600_000))), "request is too large");
        assertRefused(txn(put("a", MEGABYTE.repeat(3))), "exceeds maximum size");
        assertRefused(txn(txn(put("a/1", "x")), txn(delete("a/"))), "duplicate key");
        assertRefused(txn().addFailure(RequestOp.getDefaultInstance()), "key not found");
        assertRefused(txn(txn(put("a", "x").setUnknownFields(number(9, 1)))), "field 9 of PutRequest");
        assertRefused(txn(get("a").setSortTargetValue(9)), "value 9 of SortTarget");

        assertThat(index()).isEqualTo(before);
    }

    @Test
    void aTransactionCannotMultiplyTheStore() {
        fill(1);

        assertRefused(txn(put("b", "x"), repeated(100, get("a/"))), "reads more than the whole store");
        assertRefused(txn(put("b", MEGABYTE), repeated(100, get("b"))), "reads more than the whole store");

        assertThat(client.kv.range(get("b").build()).getCount()).isZero();
    }

    @Test
    void aWatcherThatStopsReadingIsSentOnlyAFewMegabytes() {
        Connection.Watcher stalled = client.open(watch("a/"));
        Connection.Watcher reading = client.open(watch("a/"));
        for (int i = 0; i < 40; i++) {
            fill(1);
            assertThat(reading.next().getEventsCount()).isEqualTo(1);
        }

        client.compact(client.revision()); // Only the events that wait in a buffer can still arrive.

        List<WatchResponse> buffered = Stream.generate(stalled::next)
                .takeWhile(one -> !one.getCanceled())
                .limit(20)
                .toList();
        assertThat(buffered).hasSizeBetween(1, 12);
    }

    @Test
    void unreadResponsesAreBoundedAndFreedWithTheirCalls() {
        fill(50);
        List<ClientCall<RangeRequest, RangeResponse>> stalled = List.of(stalledRead(), stalledRead());

        assertThatThrownBy(() -> client.kv.range(get("a/").build())).hasMessageContaining("read in pages");
        client.kv.put(put("b", "x").build());

        stalled.forEach(call -> call.cancel("the client has left", null));
        await().atMost(Connection.TIMEOUT)
                .ignoreExceptions()
                .until(() -> client.kv.range(get("a/").build()).getKvsCount() == 50);
    }

    private ClientCall<RangeRequest, RangeResponse> stalledRead() {
        CompletableFuture<Metadata> answered = new CompletableFuture<>();
        ClientCall<RangeRequest, RangeResponse> call =
                client.channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        answered.complete(headers);
                    }
                },
                new Metadata());
        call.sendMessage(get("a/").build());
        call.halfClose();
        assertThat(answered).succeedsWithin(Connection.TIMEOUT);
        return call;
    }

    @Test
    void progressDoesNotOvertakeTheEventsOfASlowWatcher() {
        fill(20);
        Connection.Watcher watcher = client.open(watch("a/").setStartRevision(1).setProgressNotify(true));

        watcher.requestProgress();
        port.notifyProgress();

        for (long revision = 2; revision <= 21; revision++) {
            assertThat(watcher.next().getEvents(0).getKv().getModRevision()).isEqualTo(revision);
        }
        assertThat(watcher.next().getHeader().getRevision()).isEqualTo(21);
    }

    @Test
    void aRefusedWatchLeavesItsStreamOpenUntilTheDrain() {
        WatchCreateRequest.Builder numbered = watch("a").setUnknownFields(number(NewerFields.WATCH_ID, 42));
        Connection.Watcher watcher = client.open(numbered);
        assertThat(watcher.created.getWatchId()).isEqualTo(42);

        assertThat(watcher.create(numbered).getCancelReason()).contains("duplicate watch ID");
        assertThat(watcher.create(watch(MEGABYTE)).getCancelReason()).contains("too large");
        assertThat(watcher.create(watch("a").setUnknownFields(number(8, 1))).getCancelReason())
                .contains("field 8");
        assertThat(watcher.create(numbered.mergeUnknownFields(number(NewerFields.WATCH_ID, 1)))
                        .getCancelReason())
                .contains("field 7");
        assertThat(watcher.create(watch("a").addAllFiltersValue(Collections.nCopies(99, 0)))
                        .getCancelReason())
                .contains("too large");
        IntStream.range(1, 1_000).forEach(any -> watcher.create(watch("a")));
        assertThat(watcher.create(watch("a")).getCancelReason()).contains("1000 watches");

        port.drain("drained");
        assertThat(watcher.end.join().getDescription()).isEqualTo("drained");
    }

    @Test
    void aClosedReplicaSendsItsClientsElsewhere() {
        replica.close();

        assertRefused(txn(put("a", "x")), "UNAVAILABLE: there is no connection available");
    }
}
