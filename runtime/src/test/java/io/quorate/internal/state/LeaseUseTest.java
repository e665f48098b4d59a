package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Context;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.internal.Texts;
import io.quorate.internal.data.SystemEntry.Due;
import io.quorate.internal.format.Application;
import io.quorate.internal.lanes.LeaseContext;
import io.quorate.internal.lanes.UrgentCommand;
import io.quorate.spi.Mark;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaseUseTest {
    private static final StateMachine<Texts> MACHINE =
            Texts.MACHINE.with(100, StateMachine.of(Locks::new).command(1, Ask.class));

    private final ReplicatedState state =
            new ReplicatedState(new Application<>(MACHINE), new ApplierActivity(() -> {}));

    static final class Locks {}

    /** Asks for a lease, and returns its timer. */
    record Ask(long seconds, boolean isGranted) implements Command<Locks, Long>, UrgentCommand {
        @Override
        public Long apply(Locks locks, Context context) {
            long timer = context.after(Duration.ofSeconds(seconds), this);
            if (isGranted) {
                ((LeaseContext) context).leaseHeldUntil(timer);
            }
            return timer;
        }
    }

    @BeforeEach
    void begin() {
        Member member = new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1");
        state.begin(Configuration.genesis("toy", List.of(member)), List.of(), Long.MAX_VALUE);
    }

    @Test
    void onlyHeldLeasesCountAsTheShortest() {
        hold(10);
        long first = hold(1);
        long second = hold(1);
        state.context.cancel(first);
        assertThat(state.leases().shortestMillis()).isEqualTo(1_000);
        state.context.cancel(second);
        assertThat(state.leases().shortestMillis()).isEqualTo(10_000);
    }

    @Test
    void shortLeasesAreInUseUntilTheLastOneIsReleased() {
        long first = hold(10);
        assertThat(areInUse()).isTrue();
        long second = hold(59);
        state.context.cancel(first);
        assertThat(areInUse()).isTrue();
        state.context.cancel(second);
        assertThat(areInUse()).isFalse();
    }

    @Test
    void anExpiredLeaseIsNotInUse() {
        long timer = hold(10);
        assertThat(state.timers().take(new Due(timer, 0), state.timers().nextDue(), Optional.empty()))
                .isPresent();
        assertThat(areInUse()).isFalse();
    }

    @Test
    void aLongLeaseAndAnAttemptDoNotCount() {
        hold(60);
        state.executions.execute(new Ask(10, false));
        assertThat(areInUse()).isFalse();
    }

    @Test
    void aSnapshotEndsOnlyTheLeasesThatItLacks() throws IOException {
        ByteArrayInputStream without = snapshot();
        hold(10);
        state.load(Mark.NONE, snapshot());
        assertThat(areInUse()).isTrue();
        state.load(Mark.NONE, without);
        assertThat(areInUse()).isFalse();
    }

    private long hold(long seconds) {
        return (Long) state.executions.execute(new Ask(seconds, true));
    }

    private boolean areInUse() {
        state.leases().tick();
        return state.leases().areInUse();
    }

    private ByteArrayInputStream snapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        state.preface(Mark.NONE).write(out);
        state.save(out);
        return new ByteArrayInputStream(out.toByteArray());
    }
}
