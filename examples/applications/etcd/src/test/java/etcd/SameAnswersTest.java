package etcd;

import static etcd.Requests.delete;
import static etcd.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the same seeded requests and watches to a real etcd and to the example. {@code -Dseed} chooses other requests. */
@Tag("programs")
class SameAnswersTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = 60;
    private static final int REQUESTS_PER_ROUND = 100;
    private static final String LAST_EVENT = "end of the round";

    @AutoClose
    private final Programs programs = new Programs();

    @AutoClose
    private final Connection etcd = new Connection(Programs.ETCD_PORTS + 1);

    @AutoClose
    private final Connection example = new Connection(Programs.EXAMPLE_PORTS + 1);

    private final RandomRequests random = new RandomRequests(SEED);
    private final Map<String, Integer> reached = new TreeMap<>();

    @Test
    void bothServersGiveTheSameAnswersAndEvents() {
        programs.startEtcd(1);
        programs.startNodes(1, 2, 3);
        long compacted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long present = etcd.revision();
            List<Runnable> watches = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                WatchCreateRequest.Builder request = random.anyWatch(present);
                // etcd 3.4 has lost the deletions of the compacted revision itself.
                watches.add(
                        openWatch(request.getStartRevision() == compacted ? request.clearStartRevision() : request));
            }
            IntStream.range(0, REQUESTS_PER_ROUND / 5).forEach(any -> sendFive(etcd.revision()));
            watches.forEach(Runnable::run);
            long revision = random.revisionNear(etcd.revision());
            compacted = compare("compact " + revision, one -> one.compact(revision)) ? revision : compacted;
        }
        System.out.println("seed " + SEED + ": " + reached);
        assertThat(reached).containsKeys("answer", "error", "event", "compacted watch");
    }

    private void sendFive(long present) {
        PutRequest put = random.anyPut().build();
        compare(put, one -> one.kv.put(put));
        RangeRequest range = random.anyRange(present).build();
        compare(range, one -> one.kv.range(range));
        sendTxn(random.anyTxn(present).build());
        sendTxn(random.anyTxn(present).build());
        long id = random.lease();
        if (random.oneIn(4)) {
            DeleteRangeRequest deletion = random.anyDeletion().build();
            compare(deletion, one -> one.kv.deleteRange(deletion));
        } else if (random.oneIn(6)) {
            compare(
                    "revoke " + id,
                    one -> one.leases.leaseRevoke(
                            LeaseRevokeRequest.newBuilder().setID(id).build()));
        } else if (random.oneIn(2)) {
            compare(
                    "grant " + id,
                    one -> one.leases.leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(id)
                            .setTTL(9_000)
                            .build()));
        } else {
            compare("time to live " + id, one -> timeToLive(one, id));
        }
    }

    private static Message timeToLive(Connection server, long id) {
        LeaseTimeToLiveResponse lease = server.leases.leaseTimeToLive(
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build());
        List<ByteString> keys =
                lease.getKeysList().stream().sorted(KeyRange.ORDER).toList();
        return lease.toBuilder()
                .setTTL(Long.signum(lease.getTTL()))
                .clearKeys()
                .addAllKeys(keys)
                .build();
    }

    private void sendTxn(TxnRequest request) {
        Object actual = answer(() -> example.kv.txn(request));
        if (actual.toString().contains("duplicate key") && request.toString().contains("request_delete_range")) {
            reached.merge("known difference: a duplicate that etcd may overlook", 1, Integer::sum);
            return;
        }
        Object expected = answer(() -> etcd.kv.txn(request));
        if (actual.toString().contains("required revision")
                && expected.toString().endsWith("not found")) {
            reached.merge("known difference: two errors", 1, Integer::sum);
        } else {
            assertSame(request, actual, expected);
        }
    }

    /** Returns true if the request has succeeded. */
    private boolean compare(Object request, Function<Connection, Message> call) {
        Object expected = answer(() -> call.apply(etcd));
        assertSame(request, answer(() -> call.apply(example)), expected);
        return expected instanceof Message;
    }

    private void assertSame(Object request, Object actual, Object expected) {
        assertThat(actual).as("seed %d: %s", SEED, request).isEqualTo(expected);
        reached.merge(expected instanceof Message ? "answer" : "error", 1, Integer::sum);
    }

    private static Object answer(Supplier<Message> call) {
        try {
            return normalized(call.get());
        } catch (StatusRuntimeException e) {
            return e.getMessage();
        }
    }

    /** Keeps only the revision of a header, and drops the header of a nested transaction, which etcd leaves empty. */
    private static Object normalized(Object value) {
        if (value instanceof ResponseHeader header) {
            return ResponseHeader.newBuilder().setRevision(header.getRevision()).build();
        } else if (value instanceof Message message) {
            Message.Builder copy = message.toBuilder();
            message.getAllFields().forEach((field, part) -> copy.setField(field, normalized(part)));
            if (copy instanceof ResponseOp.Builder operation && operation.hasResponseTxn()) {
                operation.getResponseTxnBuilder().clearHeader();
            }
            return copy.build();
        }
        return value instanceof List<?> list
                ? list.stream().map(SameAnswersTest::normalized).toList()
                : value;
    }

    /** Returns the step that ends the watch, and compares its events. */
    private Runnable openWatch(WatchCreateRequest.Builder request) {
        Connection.Watcher expected = etcd.open(request);
        Connection.Watcher actual = example.open(request);
        assertSame(request, normalized(actual.created), normalized(expected.created));
        return () -> {
            long last = etcd.revision();
            // Whatever its filter, the watch gets one of these events.
            compare(
                    LAST_EVENT,
                    one -> one.kv.put(
                            put("", LAST_EVENT).setKey(request.getKey()).build()));
            compare(
                    LAST_EVENT,
                    one -> one.kv.deleteRange(
                            delete("").setKey(request.getKey()).build()));
            List<Object> events = eventsUpTo(last, expected);
            assertThat(eventsUpTo(last, actual))
                    .as("seed %d: %s", SEED, request)
                    .isEqualTo(events);
            events.forEach(
                    event -> reached.merge(event instanceof Event ? "event" : "compacted watch", 1, Integer::sum));
        };
    }

    private static List<Object> eventsUpTo(long revision, Connection.Watcher watcher) {
        List<Object> events = new ArrayList<>();
        for (boolean isOver = watcher.created.getCanceled(); !isOver; ) {
            WatchResponse response = watcher.next();
            List<Event> wanted = response.getEventsList().stream()
                    .filter(event -> event.getKv().getModRevision() <= revision)
                    .toList();
            events.addAll(response.getCanceled() ? List.of(response.getCompactRevision()) : wanted);
            isOver = response.getCanceled() || wanted.size() < response.getEventsCount();
        }
        watcher.call.cancel("the round is over", null);
        return events;
    }
}
