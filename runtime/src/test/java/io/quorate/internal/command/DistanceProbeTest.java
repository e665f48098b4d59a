package io.quorate.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.flow.ByteLimit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that always have more to send share one link of 40 Mbit/s. */
class DistanceProbeTest {
    private static final int FRAME_BYTES = 10_000;
    private static final int BYTES_PER_MILLI = 5_000;

    private record Node(ByteLimit limit, DistanceProbe probe, AtomicLong log) {}

    private record Frame(Node node, long sentAt, long appendedBefore, long arrivesAt) {}

    private final List<Node> nodes = new ArrayList<>();
    private final Queue<Frame> link = new ArrayDeque<>();
    private final AtomicLong sharedLog = new AtomicLong();
    private long freeAt;
    private long now;

    private ByteLimit add(long minBytes, int distanceMillis, AtomicLong log) {
        ByteLimit limit = new ByteLimit(minBytes, 100_000);
        limit.measured(0, 1_000L * distanceMillis);
        nodes.add(new Node(limit, new DistanceProbe(limit), log));
        return limit;
    }

    /** Returns the used part of the link. */
    private double run(int millis, int distanceMillis) {
        double bytes = 0;
        for (long end = now + millis; now < end; now++) {
            while (!link.isEmpty() && link.peek().arrivesAt <= now) {
                deliver(link.remove());
                bytes += FRAME_BYTES;
            }
            nodes.forEach(node -> send(node, distanceMillis));
        }
        return bytes / millis / BYTES_PER_MILLI;
    }

    private void deliver(Frame frame) {
        long micros = 1_000 * (now - frame.sentAt);
        long appended = frame.node.log.addAndGet(FRAME_BYTES);
        frame.node.limit.measured(FRAME_BYTES, micros);
        frame.node.probe.delivered(micros, appended, appended - frame.appendedBefore - FRAME_BYTES);
        frame.node.limit.ended(FRAME_BYTES);
    }

    private void send(Node node, int distanceMillis) {
        if (now % 10 == 0) {
            node.limit.tick();
            node.probe.tick();
        }
        while (node.limit.room() > 0) {
            node.limit.sent(FRAME_BYTES);
            freeAt = Math.max(freeAt, now) + FRAME_BYTES / BYTES_PER_MILLI;
            link.add(new Frame(node, now, node.log.get(), freeAt + distanceMillis));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void aPathThatHasBecomeLongerIsFilledAgain(int count) {
        DistanceProbeTest alwaysLong = new DistanceProbeTest();
        for (int i = 0; i < count; i++) {
            add(250_000 / count, 1, sharedLog);
            alwaysLong.add(250_000 / count, 200, alwaysLong.sharedLog);
        }
        alwaysLong.run(5_000, 200);
        run(1_000, 1);
        run(5_000, 200);
        assertThat(run(10_000, 200)).isGreaterThan(0.9 * alwaysLong.run(10_000, 200));
    }

    @Test
    void theQueueOfANodeThatDoesNotProbeIsNoDistance() {
        ByteLimit starved = add(50_000, 1, sharedLog);
        ByteLimit other = add(1_000_000, 1, sharedLog);
        for (int tick = 0; tick < 3_000; tick++) {
            other.reroute();
            run(10, 1);
            assertThat(starved.distanceMicros()).isLessThan(20_000);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 6})
    void groupsThatCannotSeeEachOthersBytesDrainTheirQueueTogether(int count) {
        for (int i = 0; i < count; i++) {
            add(200_000, 1, new AtomicLong());
            run(1_730, 1);
        }
        for (int second = 0; second < 60; second++) {
            run(1_000, 1);
            assertThat(freeAt - now).as("the queue in milliseconds").isLessThan(300);
        }
    }

    @Test
    void needlessProbesLeaveALongLinkNearlyFull() {
        add(1_400_000, 150, sharedLog);
        assertThat(run(30_000, 150)).isGreaterThan(0.85);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 600})
    void aPathThatHasBecomeLongerDuringAPauseIsMeasuredByTheFirstProbe(int idleSeconds) {
        List<ByteLimit> limits =
                List.of(add(80_000, 1, sharedLog), add(80_000, 1, sharedLog), add(80_000, 1, sharedLog));
        for (int tick = 0; tick < 100 * idleSeconds; tick++) {
            nodes.forEach(node -> node.probe.tick());
        }
        run(3_000, 200);
        assertThat(limits).extracting(ByteLimit::distanceMicros).allMatch(micros -> micros > 150_000);
    }
}
