package io.quorate.store.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.nio.ByteBuffer;

/** The example of the manual: counts the visits of each page. */
final class Visits {
    // @start region=machine
    record Visit(String page) implements Command<KeyValues, Long> {
        @Override
        public Long apply(KeyValues db, Context context) {
            byte[] key = page.getBytes(UTF_8);
            long count =
                    1 + db.get(key).map(old -> ByteBuffer.wrap(old).getLong()).orElse(0L);
            db.put(key, ByteBuffer.allocate(Long.BYTES).putLong(count).array());
            return count;
        }
    }

    static final StateMachine<KeyValues> MACHINE =
            StateMachine.stored(RocksStore::open).command(1, Visit.class);
    // @end region=machine

    private Visits() {}
}
