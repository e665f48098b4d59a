package io.quorate.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SlowReadsTest {
    private record Turnover() {}

    @Test
    void aQueryOfATenthOfASecondIsNamedOnce() {
        AtomicLong nanos = new AtomicLong();
        List<String> log = new ArrayList<>();
        SlowReads reads = new SlowReads(NodeId.of("n1"), nanos::get, log::add);
        reads.time(new Turnover(), () -> nanos.addAndGet(99_000_000));
        assertThat(log).isEmpty();
        reads.time(new Turnover(), () -> nanos.addAndGet(100_000_000));
        reads.time(new Turnover(), () -> nanos.addAndGet(100_000_000));
        assertThat(log).singleElement().asString().contains("n1", "100 ms", "Turnover", "implements Report");
    }
}
