package etcd;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;

/** The keys from {@code first} up to, but without, {@code end}. An empty end means a single key, and a zero byte means no end. */
record KeyRange(ByteString first, ByteString end) {
    static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();
    private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

    boolean contains(ByteString key) {
        if (end.isEmpty()) {
            return key.equals(first);
        }
        return ORDER.compare(key, first) >= 0 && (end.equals(NO_END) || ORDER.compare(key, end) < 0);
    }

    <V> Map<ByteString, V> of(NavigableMap<ByteString, V> map) {
        if (end.isEmpty()) {
            return map.subMap(first, true, first, true);
        } else if (end.equals(NO_END)) {
            return map.tailMap(first);
        }
        return contains(first) ? map.subMap(first, end) : Map.of();
    }
}
