package io.quorate.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import io.quorate.internal.data.CallTime;
import io.quorate.internal.messages.ClientFrame;
import io.quorate.internal.messages.CommandRun;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.internal.session.SessionVerdict;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The rules by which the commands of a node's sources enter its window. */
class CommandQueueTest {
    private static final int DEADLINE = 500;

    private long now;
    private final OpenCommands open = new OpenCommands(() -> now * 10_000_000);
    private final InFlightCommands inFlight = new InFlightCommands(open, DEADLINE, 16 << 20, () -> false);
    private final CommandQueue queue =
            new CommandQueue(open, inFlight, DEADLINE, command -> new Outcome.Dropped<>("late"));
    private final List<String> ends = new ArrayList<>();
    private long toldMicros;

    private RelayedCommands relay(long session, long sequence, int bytes, long due) {
        WireOutput frame = new WireOutput(1 << 16).number(RemoteCodec.MESSAGES);
        RemoteCodec.REQUESTS.write(
                new RemoteRequest.Propose(1, session, sequence, 0, ByteBuffer.allocate(bytes)), frame);
        CommandRun run =
                (CommandRun) ClientFrame.read(ByteBuffer.wrap(frame.toBytes())).get(0);
        RelayedCommands command =
                new RelayedCommands(run, String.class, 1, new CallTime(now, due), new RelayedCommands.Answers() {
                    @Override
                    public void worked(long micros) {
                        toldMicros = micros;
                    }

                    @Override
                    public void judged(int position, SessionVerdict verdict) {}

                    @Override
                    public void undecided(int position, Outcome<?> outcome, boolean isTooNew) {
                        ends.add(sequence + " " + outcome.getClass().getSimpleName());
                    }
                });
        command.deadline = now + DEADLINE;
        queue.add(command);
        return command;
    }

    private RelayedCommands relay(long session, long sequence) {
        return relay(session, sequence, 1, now + DEADLINE);
    }

    private void apply(Pending command, long micros) {
        open.worked(command.sequence, micros);
        open.judged(
                command.sequence, command.sequence, new SessionVerdict.Answered(command.sequence, Optional.empty()));
        inFlight.collect(now);
        queue.release();
    }

    /** Returns a command that fills the window alone. */
    private RelayedCommands block(long session) {
        for (int i = 0; i < 9; i++) {
            apply(relay(session, 1), 2_000_000);
        }
        return relay(session, 1);
    }

    private void pass(int ticks) {
        now += ticks;
        queue.tick(now);
    }

    /** With SQL, for instance, all commands have one class. */
    @Test
    void aClientWithCheapCommandsIsNotChargedLikeOneWithCostlyCommandsOfTheSameClass() {
        apply(relay(2, 1), 100);
        RelayedCommands running = block(1);
        RelayedCommands costly = relay(1, 2);
        RelayedCommands cheap = relay(2, 2);
        apply(running, 2_000_000);
        assertThat(cheap.sequence).isPositive();
        assertThat(costly.sequence).isZero();
    }

    @Test
    void theCommandsBehindARefusedOneReturnToTheirClient() {
        block(1);
        relay(2, 1, 1, now + 10);
        relay(2, 2);
        pass(10);
        relay(2, 3);
        assertThat(ends).containsExactly("1 Dropped", "2 Dropped", "3 Dropped");
    }

    @Test
    void aLongWaitNarrowsTheWindowOfTheClient() {
        RelayedCommands running = block(1);
        RelayedCommands waiting = relay(2, 1);
        pass(100);
        apply(running, 2_000_000);
        apply(waiting, 1_000);
        assertThat(toldMicros).isEqualTo(4_000);
    }

    @Test
    void slowDecisionsWidenTheWindowOfTheClient() {
        inFlight.window.decided(250_000);
        inFlight.window.decided(250_000);
        apply(relay(1, 1), 1_000);
        assertThat(toldMicros).isEqualTo(500);
    }

    @Test
    void bytesThatHaveCrossedTheLinksStillLimitTheLog() {
        inFlight.window.bytes().min(64 << 20);
        inFlight.window.measured(String.class, 10_000, 0);
        for (int i = 1; i <= 250; i++) {
            relay(1, i, 60_000, DEADLINE);
        }
        assertThat(open.last()).isBetween(60L, 150L);
    }
}
