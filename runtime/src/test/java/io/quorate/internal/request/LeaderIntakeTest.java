package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.internal.Blocks;
import io.quorate.internal.data.SystemEntry;
import io.quorate.spi.Admission;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Origin;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderIntakeTest {
    private static final NodeId N2 = NodeId.of("n2");
    private final List<String> log = new ArrayList<>();
    private Admission admission = Admission.ACCEPTED;
    private final FakeClocks clocks = new FakeClocks();
    private final ClusterClock clock = new ClusterClock(N2, clocks);
    private final LeaderIntake intake =
            new LeaderIntake(this::propose, new Origin(N2, 1), clock, LeaderClock.withoutTimers(clock));

    private Admission propose(EntryRange batch) {
        if (admission == Admission.ACCEPTED) {
            log.addAll(Blocks.payloads(batch.block().orElseThrow()));
        }
        return admission;
    }

    private long take(long start, long after, long sequence, String... payloads) {
        return intake.take(N2, start, after, EntryRange.of(0, Blocks.commands("n2", start, sequence, payloads)));
    }

    @Test
    void whatWasTakenIsSkipped() {
        assertThat(take(1, 0, 1, "a", "b")).isEqualTo(2);
        assertThat(take(1, 0, 1, "a", "b", "c")).isEqualTo(3);
        assertThat(take(1, 0, 2, "b")).isEqualTo(3);
        assertThat(log).containsExactly("a", "b", "c");
    }

    @Test
    void whatDoesNotFollowIsNotTaken() {
        assertThat(take(1, 0, 1, "a")).isEqualTo(1);
        assertThat(take(1, 2, 3, "c")).isEqualTo(1);
        assertThat(take(1, 1, 2, "b", "c")).isEqualTo(3);
        assertThat(log).containsExactly("a", "b", "c");
    }

    @Test
    void aNewLeaderTakesOnlyABeginning() {
        take(1, 0, 1, "a");
        intake.reset();
        assertThat(take(1, 1, 2, "b")).isZero();
        assertThat(take(1, 0, 1, "a", "b")).isEqualTo(2);
        assertThat(log).containsExactly("a", "a", "b");
    }

    @Test
    void whatTheProtocolRefusesIsNotTaken() {
        admission = Admission.OVERLOADED;
        assertThat(take(1, 0, 1, "a")).isZero();
        admission = Admission.ACCEPTED;
        assertThat(take(1, 0, 1, "a")).isEqualTo(1);
    }

    @Test
    void aNewBootBeginsAgainAndTheOldOneIsOver() {
        take(1, 0, 1, "a", "b");
        assertThat(take(2, 0, 1, "x")).isEqualTo(1);
        assertThat(take(1, 0, 3, "c")).isZero();
        assertThat(log).containsExactly("a", "b", "x");
    }

    /** A replaced directory may still forward commands, and may have the higher start number. */
    @Test
    void aFormerDirectoryOfThatNameDoesNotSilenceItsSuccessor() {
        long former = 9L << 40;
        take(former, 0, 1, "late");
        assertThat(take(1, 0, 1, "a")).isEqualTo(1);
        take(former, 1, 2, "later");
        assertThat(take(1, 1, 2, "b")).isEqualTo(2);
        assertThat(log).containsExactly("late", "a", "later", "b");
    }

    @Test
    void commandsOfOthersAndOtherKindsAreRefused() {
        EntryRange foreign = EntryRange.of(0, Blocks.commands("n3", 1, 1, "x"));
        assertThatThrownBy(() -> intake.take(N2, 1, 0, foreign)).isInstanceOf(MalformedException.class);
        EntryRange ofLeader = EntryRange.of(0, Blocks.commands("n2", 1, SystemEntry.OF_LEADER, "x"));
        assertThatThrownBy(() -> intake.take(N2, 1, 0, ofLeader)).isInstanceOf(MalformedException.class);
        EntryRange noop = EntryRange.of(0, EntryBlock.of(EntryKind.STOP_SIGN, 0, new byte[0]));
        assertThatThrownBy(() -> intake.take(N2, 1, 0, noop)).isInstanceOf(MalformedException.class);
        EntryBlock twice = new EntryBlock.Builder()
                .add(Blocks.commands("n2", 1, 2, "x"))
                .add(Blocks.commands("n2", 1, 1, "y"))
                .build();
        assertThatThrownBy(() -> intake.take(N2, 1, 0, EntryRange.of(0, twice))).isInstanceOf(MalformedException.class);
        assertThat(log).isEmpty();
    }

    @Test
    void aRoundIsForTheLeaderToGive() {
        EntryBlock stamped = Blocks.commands("n2", 1, 1, "x");
        stamped.stamp(7);
        EntryRange commands = EntryRange.of(0, stamped);
        assertThatThrownBy(() -> intake.take(N2, 1, 0, commands)).isInstanceOf(MalformedException.class);
        assertThat(log).isEmpty();
    }
}
