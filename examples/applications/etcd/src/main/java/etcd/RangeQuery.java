package etcd;

import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.util.Comparator;
import java.util.List;

/** Reads a range of keys, either as a read of its own or within a transaction. */
record RangeQuery(RangeRequest request) {
    KeyRange range() {
        return new KeyRange(request.getKey(), request.getRangeEnd());
    }

    /** Returns the revision to read, or refuses one that the store does not have. */
    long revision(Keys keys) {
        long revision = request.getRevision() > 0 ? request.getRevision() : keys.revision;
        Refusal.FUTURE_REVISION.when(revision > keys.revision);
        Refusal.COMPACTED.when(revision < keys.compaction.revision());
        return revision;
    }

    RangeResponse answer(Keys keys) {
        List<KeyValue> all = keys.list(range(), revision(keys));
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setHeader(keys.header()).setCount(all.size());
        if (request.getCountOnly()) {
            return response.build();
        }
        List<KeyValue> matches =
                all.stream().filter(this::matches).sorted(order()).toList();
        matches.stream()
                .limit(request.getLimit() > 0 ? request.getLimit() : matches.size())
                .map(version ->
                        request.getKeysOnly() ? version.toBuilder().clearValue().build() : version)
                .forEach(response::addKvs);
        return response.setMore(response.getKvsCount() < matches.size()).build();
    }

    private boolean matches(KeyValue version) {
        return isWithin(version.getModRevision(), request.getMinModRevision(), request.getMaxModRevision())
                && isWithin(
                        version.getCreateRevision(), request.getMinCreateRevision(), request.getMaxCreateRevision());
    }

    private static boolean isWithin(long revision, long min, long max) {
        return revision >= min && (max == 0 || revision <= max);
    }

    private Comparator<KeyValue> order() {
        Comparator<KeyValue> ascending = switch (request.getSortTarget()) {
            case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
            case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
            case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
            case VALUE -> Comparator.comparing(KeyValue::getValue, KeyRange.ORDER);
            default -> Comparator.comparing(KeyValue::getKey, KeyRange.ORDER);
        };
        return request.getSortOrder() == RangeRequest.SortOrder.DESCEND ? ascending.reversed() : ascending;
    }
}
