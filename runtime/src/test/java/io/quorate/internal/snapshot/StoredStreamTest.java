package io.quorate.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.internal.log.FakeSnapshots;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore.Draft;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class StoredStreamTest {
    /** Larger than a piece of the stream. */
    private static final byte[] CONTENT = new byte[100_000];

    private final FakeSnapshots store = new FakeSnapshots();

    private Snapshot published() throws IOException {
        Draft draft = store.begin(new Mark(7, 1));
        draft.write(ByteBuffer.wrap(CONTENT));
        return draft.publish().orElseThrow();
    }

    @Test
    void returnsTheWholeContent() throws IOException {
        assertThat(new StoredStream(store, published()).readAllBytes()).isEqualTo(CONTENT);
    }

    /** The storage has verified the snapshot at the start. The disk has damaged it since. */
    @Test
    void theEndChecksTheContent() throws IOException {
        Snapshot snapshot = published();
        store.contents.values().iterator().next()[CONTENT.length / 2] ^= 1;
        StoredStream in = new StoredStream(store, snapshot);
        assertThatThrownBy(in::readAllBytes).isInstanceOf(IOException.class).hasMessageContaining("index 7");
        assertThatThrownBy(in::verify).isInstanceOf(IOException.class);
    }
}
