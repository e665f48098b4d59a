package io.quorate.spi.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IndexDequeTest {
    private final IndexDeque<String> deque = new IndexDeque<>();
    private final TreeMap<Long, String> model = new TreeMap<>();

    @Test
    void itBehavesLikeATree() {
        Randomness random = Randomness.of(1, "steps");
        for (long index = 0; index < 10_000; index += 1 + random.below(3)) {
            if (model.isEmpty() || random.below(2) == 0) {
                deque.add(index, "at " + index);
                model.put(index, "at " + index);
            } else if (random.below(2) == 0) {
                assertThat(deque.removeFirst()).isEqualTo(model.pollFirstEntry().getValue());
            } else {
                assertThat(deque.removeLast()).isEqualTo(model.pollLastEntry().getValue());
            }
            long wanted = index - random.below(50);
            int found = deque.floor(wanted);
            assertThat(found < 0 ? null : Map.entry(deque.index(found), deque.value(found)))
                    .isEqualTo(model.floorEntry(wanted));
        }
    }
}
