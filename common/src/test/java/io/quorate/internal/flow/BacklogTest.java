package io.quorate.internal.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One request leaves in each tick, and its answer needs 40 more. */
class BacklogTest {
    private static final int DEADLINE = 500;
    private static final int NEEDED = 40;
    private static final Class<?> IMPORT = String.class;

    private record Call(long due, Class<?> type) implements Backlog.Request {}

    private final Backlog<Call> backlog = new Backlog<>(DEADLINE, call -> call.type == IMPORT ? 1 : 0.01);
    private final List<Call> refused = new ArrayList<>();
    private final List<Long> waits = new ArrayList<>();
    private long now;

    private void offer(int count, Class<?> type) {
        for (int i = 0; i < count; i++) {
            Call call = new Call(now + DEADLINE, type);
            if (!backlog.offer(call)) {
                refused.add(call);
            }
        }
    }

    private void run(int ticks, Runnable caller) {
        refused.clear();
        waits.clear();
        for (int i = 0; i < ticks; i++) {
            caller.run();
            backlog.shed(++now, NEEDED, true, refused::add);
            while (!backlog.isEmpty() && backlog.peek().type != IMPORT) {
                backlog.take();
            }
            if (!backlog.isEmpty()) {
                waits.add(now + DEADLINE - backlog.take().due);
            }
        }
    }

    @Test
    void aBurstLosesOnlyWhatDoesNotFit() {
        offer(10_000, IMPORT);
        run(DEADLINE, () -> {});
        assertThat(waits).hasSize(DEADLINE - NEEDED - 1);
        assertThat(backlog.isEmpty()).isTrue();
    }

    @Test
    void anOverloadKeepsTheWaitsShort() {
        run(2 * DEADLINE, () -> offer(3, IMPORT));
        run(10 * DEADLINE, () -> offer(3, IMPORT));
        assertThat(waits).hasSize(10 * DEADLINE).allMatch(ticks -> ticks <= DEADLINE / 2);
    }

    @Test
    void refusalsEndAlthoughASemaphoreKeepsTheBacklogFull() {
        run(2 * DEADLINE, () -> offer(3, IMPORT));
        run(2 * DEADLINE, () -> offer(300 - backlog.size(), IMPORT));
        run(10 * DEADLINE, () -> offer(300 - backlog.size(), IMPORT));
        assertThat(refused).isEmpty();
    }

    @Test
    void aFrequentCheapClassIsNotRefused() {
        run(10 * DEADLINE, () -> {
            offer(2, IMPORT);
            offer(3, Long.class);
        });
        assertThat(refused).isNotEmpty().allMatch(call -> call.type == IMPORT);
    }

    @Test
    void aHeavyRequestThatFitsDoesNotMakeWayForALightOne() {
        offer(DEADLINE - NEEDED - 10, IMPORT);
        offer(1, Long.class);
        run(DEADLINE - NEEDED, () -> {});
        assertThat(refused).isEmpty();
    }

    @Test
    void aLightRequestPassesHeavyOnesBeforeTheFirstOfThemIsLate() {
        offer(10_000, IMPORT);
        offer(1, Long.class);
        run(DEADLINE - 2 * NEEDED, () -> {});
        assertThat(backlog.isEmpty()).isTrue();
        assertThat(refused).allMatch(call -> call.type == IMPORT);
    }

    @Test
    void patientRequestsMakeWayForALightOneAtOnce() {
        record Row(long due, Class<?> type) implements Backlog.Request {
            @Override
            public boolean isPatient() {
                return true;
            }
        }
        Backlog<Backlog.Request> mixed = new Backlog<>(DEADLINE, request -> request instanceof Row ? 1 : 0.01);
        Call payment = new Call(DEADLINE, Long.class);
        mixed.offer(new Row(DEADLINE, IMPORT));
        mixed.offer(payment);
        mixed.shed(DEADLINE - 2 * NEEDED, NEEDED, true, row -> {});
        assertThat(mixed.stream()).containsExactly(payment);
    }

    @Test
    void aRefusalByTheNodeEndsTheRequestsThatWouldComeJustAsLate() {
        offer(5, IMPORT);
        now = DEADLINE / 2;
        offer(3, IMPORT);
        backlog.refused(now, refused::add);
        assertThat(refused).hasSize(5).allMatch(call -> call.due == DEADLINE);
    }

    @Test
    void anOutageEndsAnOverload() {
        run(2 * DEADLINE, () -> offer(3, IMPORT));
        backlog.shed(now, 0, false, refused::add);
        run(1, () -> offer(10_000, IMPORT));
        assertThat(refused).isEmpty();
    }
}
