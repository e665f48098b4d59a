package io.quorate.system.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The dates and timers of migrations, in clusters to which no client sends a command. */
@Tag("slow")
class MigrationTimeTest {
    static final class Diary {
        final ArrayList<Instant> dates = new ArrayList<>();
    }

    record Note() implements Command<Diary, Void> {
        @Override
        public Void apply(Diary diary, Context context) {
            diary.dates.add(context.date());
            return null;
        }
    }

    private static final StateMachine<Diary> PLAIN = StateMachine.of(Diary::new).command(1, Note.class);

    private static StateMachine<Diary> noteAfter(Duration delay) {
        return PLAIN.migration((diary, context) -> context.after(delay, new Note()));
    }

    private static List<Instant> dates(TestCluster<Diary> cluster) {
        return cluster.replica(cluster.leader())
                .read(diary -> List.copyOf(diary.dates))
                .join()
                .orThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aTimerOfTheFirstMigrationFiresAndSeesToday(String protocol) {
        for (int nodes : List.of(1, 3)) {
            var cluster = TestCluster.of(nodes, noteAfter(Duration.ZERO), protocol, 1);
            cluster.advance(Duration.ZERO);
            assertThat(dates(cluster)).containsExactly(cluster.date());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aTimerOfTheFirstMigrationKeepsItsTimeWhenTheLeaderChanges(String protocol) {
        var cluster = TestCluster.of(3, noteAfter(Duration.ofSeconds(20)), protocol, 1);
        cluster.advance(Duration.ofSeconds(15));
        assertThat(dates(cluster)).isEmpty();
        cluster.stop(cluster.leader());
        cluster.advance(Duration.ofSeconds(7));
        assertThat(dates(cluster)).hasSize(1);
    }

    private static final StateMachine<Diary> SECOND =
            PLAIN.version(2).migration((diary, context) -> diary.dates.add(context.date()));

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aLaterMigrationOfANewClusterSeesToday(String protocol) {
        var cluster = TestCluster.of(3, SECOND, protocol, 1);
        assertThat(dates(cluster)).containsExactly(cluster.date());
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aMigrationAfterIdleTimeSeesToday(String protocol) {
        var cluster = TestCluster.of(3, PLAIN, protocol, 1);
        cluster.advance(Duration.ofMinutes(1));

        List.of("n1", "n2", "n3").forEach(node -> cluster.restart(node, SECOND));
        cluster.advance(Duration.ZERO);

        assertThat(dates(cluster)).containsExactly(cluster.date());
    }

    @Test
    void aTimerOfTheFirstMigrationFiresAtItsDate() {
        Instant due = TestCluster.of(1, PLAIN).date().plusSeconds(20);
        var cluster = TestCluster.of(1, PLAIN.migration((diary, context) -> context.at(due, new Note())));
        cluster.advance(Duration.ofSeconds(30));
        assertThat(dates(cluster)).singleElement().matches(date -> !date.isBefore(due));
    }

    @Test
    void theCheckAcceptsTheDateInALaterMigration() {
        assertThat(StateMachineCheck.run(SECOND, List.of(new Note()))).hasSize(8);
    }
}
