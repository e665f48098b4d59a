package io.quorate.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApplierWatchTest {
    private final ApplierWatch watch = new ApplierWatch();

    private void ticks(int count, long entry) {
        for (int i = 0; i < count; i++) {
            watch.tick(entry, false);
        }
    }

    @Test
    void aCommandThatDoesNotEndIsNamed() {
        watch.asked();
        ticks(201, 4711);
        assertThat(watch.problem(false)).isEmpty();
        ticks(100, 4711);
        assertThat(watch.problem(false).orElseThrow()).contains("busy for 3 s with the command at log index 4711");
        watch.answered();
        ticks(1, 4711);
        assertThat(watch.problem(false)).isEmpty();
    }

    @Test
    void slowCommandsAreNoProblem() {
        watch.asked();
        for (int entry = 1; entry < 10; entry++) {
            ticks(200, entry);
        }
        assertThat(watch.problem(false)).isEmpty();
    }

    @Test
    void aLongLoadDoesNotCountAgainstTheNextTask() {
        watch.asked();
        for (int i = 0; i < 300; i++) {
            watch.tick(0, true);
        }
        assertThat(watch.longLoad()).isPresent();
        assertThat(watch.problem(false))
                .as("between the load's end and the next tick")
                .isEmpty();
        ticks(200, 0);
        assertThat(watch.problem(false)).isEmpty();
        ticks(100, 0);
        assertThat(watch.problem(false)).isPresent();
    }

    @Test
    void aQueryThatDoesNotEndIsNamed() {
        watch.asked();
        ticks(300, 0);
        assertThat(watch.problem(false).orElseThrow()).contains("busy for 3 s with a read or a snapshot");
    }
}
