package io.quorate.examples.reminders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Subscriber;
import io.quorate.examples.reminders.Reminders.Mail;
import io.quorate.examples.reminders.Reminders.MoveDueRows;
import io.quorate.examples.reminders.Reminders.NextMail;
import io.quorate.examples.reminders.Reminders.Remind;
import io.quorate.examples.reminders.Reminders.Sent;
import io.quorate.store.sqlite.Sql;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RemindersTest {
    private static long remind(TestCluster<Sql> cluster, int seconds, String text) {
        return cluster.replica("n1")
                .propose(new Remind(cluster.date().plusSeconds(seconds), text))
                .join()
                .orThrow();
    }

    private static List<String> outbox(TestCluster<Sql> cluster) {
        return cluster.replica("n1")
                .read(db -> db.list(String.class, "select text from outbox order by text"))
                .join()
                .orThrow();
    }

    @Test
    void oneTimerMovesEachRowWhenItIsDue() {
        var cluster = TestCluster.of(1, Reminders.MACHINE);
        List<Long> fired = new ArrayList<>();
        cluster.replica("n1").subscribe(0, Set.of(MoveDueRows.class), new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                fired.add(index);
            }

            @Override
            public void behind(long index) {
                throw new AssertionError("behind at " + index);
            }
        });
        remind(cluster, 4, "late");
        remind(cluster, 2, "early");
        remind(cluster, 4, "late too");

        cluster.advance(Duration.ofSeconds(1));
        assertThat(outbox(cluster)).isEmpty();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(outbox(cluster)).containsExactly("early");
        cluster.advance(Duration.ofSeconds(2));
        assertThat(outbox(cluster)).containsExactly("early", "late", "late too");
        assertThat(fired).as("one timer for each date").hasSize(2);
    }

    @Test
    void aMailStaysInTheOutboxUntilItIsSent() {
        var cluster = TestCluster.of(1, Reminders.MACHINE);
        long id = remind(cluster, 1, "pay");
        cluster.restart("n1");
        cluster.advance(Duration.ofSeconds(2));
        Client<Sql> client = cluster.client();

        assertThatThrownBy(() -> Mailer.sendNext(client, mail -> {
                    throw new IllegalStateException("the mail server is down");
                }))
                .hasMessage("the mail server is down");
        List<Mail> sent = new ArrayList<>();
        Mailer.sendNext(client, sent::add);

        assertThat(sent).containsExactly(new Mail(id, "pay"));
        assertThat(outbox(cluster)).isEmpty();
    }

    /** The manual tells how the check numbers its commands, so that a later command can name an id. */
    @Test
    void theCheckCountsCommandsAndFiredTimersFromOne() {
        var commands = List.<Command<Sql, ?>>of(
                new Remind(Instant.EPOCH, "first"), // Its timer fires at once, and takes the index 2.
                new Sent(1),
                new Remind(Instant.EPOCH, "second"));
        Set<Long> ids = new TreeSet<>();

        StateMachineCheck.run(Reminders.MACHINE, commands, db -> {
            var next = new NextMail().ask(db);
            next.ifPresent(mail -> ids.add(mail.id()));
            return next;
        });

        assertThat(ids).containsExactly(1L, 4L);
    }
}
