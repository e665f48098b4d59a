package io.quorate.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Role;
import io.quorate.internal.Nodes;
import io.quorate.internal.flow.ByteLimit;
import io.quorate.internal.flow.SendWindow;
import io.quorate.spi.Ballot;
import io.quorate.spi.Status;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InFlightBytesTest {
    private static final Configuration THREE = Configuration.genesis(
            "toy", Stream.of("n1", "n2", "n3").map(Nodes::member).toList());

    private long millis;
    private final OpenCommands open = new OpenCommands(() -> TimeUnit.MILLISECONDS.toNanos(millis));
    private final SendWindow window = new SendWindow(500, 100_000);
    private final ByteLimit limit = window.bytes();
    private final InFlightBytes bytes = new InFlightBytes(window, open);
    private long last = 1;
    private long sequence;

    private boolean turn(long delivered, long decided) {
        Status status =
                new Status(Role.LEADER, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, THREE, last, decided, decided);
        return bytes.turn(status, delivered, sequence, 0);
    }

    private void send(int count, long size) {
        turn(1, 1);
        sequence += count;
        last += count;
        bytes.add(size, count, sequence);
    }

    @Test
    void bytesReturnBeforeTheSyncAndTheWindowWidensAfterIt() {
        window.decided(250_000);
        send(1, ByteLimit.MIN_BYTES);
        assertThat(limit.room()).isZero();
        millis += 2;
        turn(last, 1);
        assertThat(limit.room()).isGreaterThan(ByteLimit.MIN_BYTES);
        millis += 248;
        turn(last, last);
        assertThat(limit.distanceMicros()).isEqualTo(2_000);
        assertThat(window.widening()).isEqualTo(2);
    }

    @Test
    void onlyManyBytesThatWaitNeedReceiptsAndOnlyOnceInATick() {
        send(1, 100);
        bytes.tick();
        millis += 10;
        assertThat(turn(1, 1)).as("few bytes").isFalse();
        turn(last, last);
        send(1, ByteLimit.MIN_BYTES * 8);
        bytes.tick();
        assertThat(turn(1, 1)).as("a fast disk may still answer").isFalse();
        bytes.tick();
        millis += 10;
        assertThat(turn(1, 1)).isTrue();
        assertThat(turn(1, 1)).isFalse();
    }

    /** The delivery is so late that it earns nothing. */
    private long minAfter(int own, int ofOthers) {
        limit.measured(0, 1_000);
        send(own, 1_000);
        last += ofOthers;
        millis += 300;
        turn(last, last);
        bytes.tick();
        turn(last, last);
        return limit.room();
    }

    @Test
    void aThrottledNodeKeepsTheBytesThatAnyLinkCarries() {
        assertThat(minAfter(1_000, 0)).isBetween(250_000L, 270_000L);
    }

    @Test
    void aLongLinkGetsItsBytesAfterOneRoundTrip() {
        send(8, 1_000);
        millis += 200;
        turn(last, last);
        send(1_000, 1_000);
        bytes.tick();
        turn(1, 1);
        assertThat(limit.room()).isBetween(550_000L, 570_000L);
    }

    @Test
    void aNodeThatBeginsOnAFullLinkDoesNotTakeTheQueueForDistance() {
        millis += 1_000;
        bytes.reroute();
        millis += 2;
        bytes.pingReturned();
        send(1, ByteLimit.MIN_BYTES);
        millis += 200;
        turn(last, last);
        assertThat(limit.distanceMicros()).isEqualTo(2_000);
        assertThat(limit.room()).isEqualTo(ByteLimit.MIN_BYTES);
    }

    @Test
    void busyNodesShareThoseBytes() {
        assertThat(minAfter(1_000, 3_000)).isBetween(80_000L, 100_000L);
    }

    @Test
    void anIdleNodeLosesItsShareToTheBusyOnes() {
        minAfter(1_000, 0);
        last += 100_000;
        bytes.tick();
        turn(last, last);
        assertThat(limit.room()).isLessThan(40_000);
    }

    @Test
    void aWindowLeavesInSeveralFrames() {
        send(1, ByteLimit.MIN_BYTES / 4);
        assertThat(bytes.hasRoomInTurn()).isFalse();
        turn(1, 1);
        assertThat(bytes.hasRoomInTurn()).isTrue();
    }

    @Test
    void theBytesOfEndedCommandsReturnAfterASecond() {
        PendingCommand command = new PendingCommand(new byte[1], 1);
        open.add(command);
        send(1, ByteLimit.MIN_BYTES);
        open.settleAll("too late");
        turn(1, 1);
        assertThat(limit.room()).isZero();
        millis += 1_001;
        turn(1, 1);
        assertThat(limit.room()).isEqualTo(ByteLimit.MIN_BYTES);
    }

    @Test
    void aNewLeaderGetsTheOpenCommandsWindowByWindow() {
        open.add(new PendingCommand(new byte[1], 1));
        open.add(new PendingCommand(new byte[1], 1));
        bytes.reroute();
        assertThat(bytes.roomAfter(0)).isEqualTo(ByteLimit.MIN_BYTES);
        bytes.forwarded(ByteLimit.MIN_BYTES, 1, 1);
        assertThat(bytes.roomAfter(1)).isZero();
    }

    @Test
    void aProbeDoesNotWaitForACommandThatWasRefused() {
        limit.probe(true);
        open.add(new PendingCommand(new byte[1], 1));
        send(1, 100);
        turn(1, 1);
        assertThat(limit.room()).isZero();
        open.settleAll("refused");
        turn(1, 1);
        assertThat(limit.room()).isEqualTo(ByteLimit.MIN_BYTES - 100);
    }
}
