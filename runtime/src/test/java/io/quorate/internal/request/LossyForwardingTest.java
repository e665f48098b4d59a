package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.Blocks;
import io.quorate.internal.Tasks;
import io.quorate.internal.command.CommandPath;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.wire.RuntimeMessage.Forward;
import io.quorate.internal.wire.RuntimeMessage.ForwardAck;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Origin;
import io.quorate.spi.support.Randomness;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Frames between origin and leader are lost at random. The leader's log must contain every command once and in order. */
class LossyForwardingTest {
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");

    private final Tasks loop = new Tasks();

    @Test
    void anIntakeTakesEachCommandOnceAndInOrder() {
        for (long seed = 1; seed <= 200; seed++) {
            Randomness random = new Randomness(seed);
            List<String> log = new ArrayList<>();
            Function<EntryRange, Admission> protocol = batch -> {
                if (random.chance(0.2)) {
                    return Admission.OVERLOADED;
                }
                log.addAll(Blocks.payloads(batch.block().orElseThrow()));
                return Admission.ACCEPTED;
            };
            LeaderClock idle = new LeaderClock();
            LeaderIntake intake = new LeaderIntake(protocol, new Origin(N2, 1), idle.clock(), idle.order());
            ReplicaLimits limits = new ReplicaLimits(true, 100_000, 100_000, 1_000, 10_000, 0, 0, 0);
            CommandPath lossy = CommandPath.of(N1, 1, limits, loop);
            lossy.forwarder().lead(new KnownLeader(Optional.of(N2), Ballot.of(1, 0, N2)));
            for (int i = 0; i < 40; i++) {
                // Nothing is applied here, so only renewals pass the window.
                var unused = lossy.proposals().proposeUrgently(("c" + i).getBytes(StandardCharsets.UTF_8), 1, true);
                loop.runAll();
                for (int tick = 0; tick < random.below(20); tick++) {
                    turn(lossy, random, intake);
                }
            }
            for (int tick = 0; tick < 2_000; tick++) {
                turn(lossy, random, intake);
            }
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                expected.add("c" + i);
            }
            assertThat(log).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private void turn(CommandPath lossy, Randomness random, LeaderIntake intake) {
        lossy.forwarder().tick();
        for (Optional<Forward> next = lossy.forwarder().next();
                next.isPresent();
                next = lossy.forwarder().next()) {
            if (!random.chance(0.3)) {
                long through = intake.take(N1, 1, next.get().after(), next.get().entries());
                if (random.chance(0.7)) {
                    loop.execute(() -> lossy.forwarder().acknowledged(N2, new ForwardAck(1, 1, through)));
                }
            }
        }
        loop.runAll();
    }
}
