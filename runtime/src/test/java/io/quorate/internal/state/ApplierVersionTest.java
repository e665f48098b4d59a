package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Context;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.internal.command.OpenCommands;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.format.Application;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The version of the application in the log, and releases that do not know it. */
class ApplierVersionTest {
    private static final Member N1 = new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1");
    private static final Member N2 = new Member(NodeId.of("n2"), new UUID(0, 2), "n2:1");
    private static final Origin ORIGIN = new Origin(N2.id(), 1);

    /** The versions that the commands have seen. */
    static final class Seen {
        final ArrayList<Integer> versions = new ArrayList<>();
    }

    record See() implements Command<Seen, Void> {
        @Override
        public Void apply(Seen seen, Context context) {
            seen.versions.add(context.version());
            return null;
        }
    }

    record Newer() implements Command<Seen, Void> {
        @Override
        public Void apply(Seen seen, Context context) {
            return null;
        }
    }

    /** Sets a timer for a command of version 2. */
    record Later() implements Command<Seen, Long> {
        @Override
        public Long apply(Seen seen, Context context) {
            return context.after(Duration.ofSeconds(1), new Newer());
        }
    }

    private static final StateMachine<Seen> FIRST =
            StateMachine.of(Seen::new).command(1, See.class).command(2, Later.class);
    private static final StateMachine<Seen> NEXT = FIRST.version(2).command(3, Newer.class);

    private final Application<Seen> application = new Application<>(NEXT);
    private final Applier applier = applier(application);
    private long sequence;

    private static Applier applier(Application<Seen> application) {
        Applier applier = new Applier(N1.id(), N1.incarnation(), 1, application, new OpenCommands(System::nanoTime));
        applier.state().begin(Configuration.genesis("toy", List.of(N1, N2)), List.of(), Long.MAX_VALUE);
        return applier;
    }

    private void apply(Command<Seen, ?> command) {
        byte[] bytes = application.commands().encode(command);
        applier.apply(new EntryBlock.Builder().add(ORIGIN, ++sequence, bytes).build());
    }

    private static EntryBlock switchTo(int version) {
        return new EntryBlock.Builder()
                .addOfSession(ORIGIN, SystemEntry.OF_LEADER, SystemEntry.switchTo(version))
                .build();
    }

    /** A switch may be in the log twice, and a late one of an earlier leader may follow. */
    @Test
    void aVersionHoldsFromItsIndexOnAndNeverGoesBack() {
        apply(new See());
        applier.apply(switchTo(2));
        apply(new See());
        applier.apply(switchTo(1));
        apply(new See());
        assertThat(application.<List<Integer>>ask(seen -> seen.versions)).containsExactly(1, 2, 2);
    }

    @Test
    void aReleaseWithoutTheVersionAppliesNothingAfterTheSwitch() {
        Applier older = applier(new Application<>(FIRST));
        assertThatThrownBy(() -> older.apply(switchTo(2)))
                .isInstanceOf(ApplyFailure.class)
                .hasMessage("the switch at index 1 cannot be read: the cluster uses version 2 of the"
                        + " application, but this release has version 1; upgrade this node to the release that runs"
                        + " on the other nodes");
    }

    @Test
    void aSnapshotContainsTheVersion() throws IOException {
        applier.apply(switchTo(2));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        applier.state().preface(new Mark(1, 1)).write(snapshot);
        applier.state().save(snapshot);
        Applier other = applier(new Application<>(NEXT));
        other.load(new Mark(1, 1), new ByteArrayInputStream(snapshot.toByteArray()));
        assertThat(other.state().version()).isEqualTo(2);
        Applier older = applier(new Application<>(FIRST));
        assertThatThrownBy(() -> older.load(new Mark(1, 1), new ByteArrayInputStream(snapshot.toByteArray())))
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("this release has version 1; upgrade this node");
        Applier stored = applier(new Application<>(StateMachine.<Seen>stored(directory -> {
            throw new IOException("the load must end before it needs the store");
        })));
        assertThatThrownBy(() -> stored.load(new Mark(1, 1), new ByteArrayInputStream(snapshot.toByteArray())))
                .hasMessageContaining("this release has version 1; upgrade this node");
    }

    /** Older releases would not set the timer, so the states would differ. */
    @Test
    void aTimerCannotApplyANewerCommand() {
        assertThatThrownBy(() -> apply(new Later()))
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("needs version 2 of the application, but version 1 is in force");
        Applier upgraded = applier(new Application<>(NEXT));
        upgraded.apply(switchTo(2));
        upgraded.apply(new EntryBlock.Builder()
                .add(ORIGIN, 1, application.commands().encode(new Later()))
                .build());
        assertThat(upgraded.state().timers().count()).isEqualTo(1);
    }
}
