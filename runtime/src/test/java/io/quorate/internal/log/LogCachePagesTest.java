package io.quorate.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.Blocks;
import io.quorate.spi.EntryBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LogCachePagesTest {
    private static final int STEPS = 3_000;

    private final Random random = new Random(17);
    /** The entries of the log from index 1, including those that the pages no longer hold. */
    private final List<String> log = new ArrayList<>();

    private long base;

    @ParameterizedTest
    @ValueSource(ints = {0, 5_000, 50_000, 200_000, 1 << 20})
    void holdsTheNewestEntriesThatFitWhateverIsCutOffAtEitherEnd(int maxBytes) {
        LogCachePages pages = new LogCachePages();
        int held = 0;
        for (int step = 0; step < STEPS; step++) {
            // The limit varies, because the newer blocks in the cache use a part of it.
            int max = random.nextInt(4) == 0 ? maxBytes / 2 : maxBytes;
            switch (random.nextInt(8)) {
                case 0 -> truncate(pages);
                case 1 -> beginAfter(pages);
                default -> add(pages, max);
            }
            pages.keep(max);
            assertThat(pages.bytes()).isBetween(0L, (long) max);
            held += check(pages) ? 1 : 0;
        }
        assertThat(held).as("reads that found something").isGreaterThanOrEqualTo(Math.min(maxBytes / 100, STEPS / 2));
    }

    private void add(LogCachePages pages, int max) {
        int size = random.nextInt(10) == 0 ? 70_000 : 300;
        String[] payloads = random.ints(1 + random.nextInt(20), 0, 1 + random.nextInt(size))
                .mapToObj(length -> (log.size() + ":" + random.nextInt(1000) + " ").repeat(length / 8))
                .toArray(String[]::new);
        pages.add(log.size() + 1, Blocks.commands("n1", 1, log.size() + 1, payloads), max);
        log.addAll(List.of(payloads));
    }

    private void truncate(LogCachePages pages) {
        long from = Math.max(base + 1, log.size() + 1L - random.nextInt(30));
        pages.truncate(from);
        log.subList((int) from - 1, log.size()).clear();
    }

    private void beginAfter(LogCachePages pages) {
        base += random.nextInt((int) (log.size() - base) + 1) / 10;
        pages.beginAfter(base);
        assertThat(pages.read(base, base, 1)).isEmpty();
    }

    private boolean check(LogCachePages pages) {
        assertThat(pages.read(log.size() + 1L, log.size() + 1L, 1)).isEmpty();
        if (log.isEmpty()) {
            return false;
        }
        long from = Math.max(1, log.size() - random.nextInt(100));
        long to = from + random.nextInt((int) (log.size() - from) + 1);
        long budget = random.nextInt(100_000);
        Optional<EntryBlock> found = pages.read(from, to, budget);
        found.ifPresent(block -> {
            List<String> wanted = log.subList((int) from - 1, (int) from - 1 + block.count());
            assertThat(Blocks.payloads(block)).isEqualTo(wanted);
            assertThat(block.sequence(0)).isEqualTo(from);
            assertThat(block.count()).isBetween(1, (int) (to - from + 1));
            assertThat(block.count() == 1 || block.size() <= budget).isTrue();
        });
        assertThat(found.isPresent() || pages.read(log.size(), log.size(), 1).isEmpty() || from < log.size())
                .as("the newest entry is the last to go")
                .isTrue();
        return found.isPresent();
    }
}
