package etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.etcd.jetcd.api.WatchResponse;
import java.util.Optional;

/** A watch's position in the history. It needs nothing else, so a slow client costs no buffer, and can resume on any node. */
record Watch(long id, WatchCreateRequest request, long nextRevision) {
    /** What a change of another key counts for, so that a read ends even if it finds nothing. */
    private static final int BYTES_PER_MISS = 8;

    /** A response, whose header has the last revision that it covers, and the size of the history that was read for it. */
    record Page(WatchResponse response, long bytes) {}

    /** Unlike other requests, a watch may have an empty key, which stands for the smallest one. */
    static KeyRange rangeOf(WatchCreateRequest request) {
        return new KeyRange(
                request.getKey().isEmpty() ? ByteString.copyFrom(new byte[1]) : request.getKey(),
                request.getRangeEnd());
    }

    /** Reads whole revisions, until it has read some number of bytes. */
    Page read(Keys keys, long enoughBytes) {
        WatchResponse.Builder response =
                WatchResponse.newBuilder().setWatchId(id).setHeader(keys.header());
        if (nextRevision < keys.compaction.revision()) {
            return new Page(
                    response.setCanceled(true)
                            .setCompactRevision(keys.compaction.revision())
                            .build(),
                    0);
        }
        long bytes = 0;
        long revision = nextRevision;
        for (KeyValue version :
                keys.historyFrom(Keys.Position.startOf(nextRevision)).values()) {
            if (bytes >= enoughBytes && version.getModRevision() > revision) {
                response.getHeaderBuilder().setRevision(revision);
                break;
            }
            revision = version.getModRevision();
            Optional<Event> event = eventOf(version, keys);
            event.ifPresent(response::addEvents);
            bytes += event.map(one -> Keys.OVERHEAD + one.getSerializedSize()).orElse(BYTES_PER_MISS);
        }
        return new Page(response.build(), bytes);
    }

    private Optional<Event> eventOf(KeyValue version, Keys keys) {
        boolean isDeletion = Keys.isDeletion(version);
        if (!rangeOf(request).contains(version.getKey())
                || request.getFiltersList().contains(isDeletion ? FilterType.NODELETE : FilterType.NOPUT)) {
            return Optional.empty();
        }
        Event.Builder event =
                Event.newBuilder().setKv(version).setType(isDeletion ? Event.EventType.DELETE : Event.EventType.PUT);
        long before = version.getModRevision() - 1;
        if (request.getPrevKv() && version.getVersion() != 1 && before >= keys.compaction.revision()) {
            event.setPrevKv(keys.get(version.getKey(), before));
        }
        return Optional.of(event.build());
    }
}
