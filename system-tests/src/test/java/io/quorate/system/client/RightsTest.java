package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Event;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.system.client.Bank.Balance;
import io.quorate.system.client.Bank.Deposit;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The rights of remote clients in a file that several releases share, and the advice of a refusal. */
@Timeout(120)
class RightsTest {
    /** Has the simple name of a command of the bank. */
    record Clear(String account) implements Command<Bank, Void> {
        @Override
        public Void apply(Bank bank, Context context) {
            return null;
        }
    }

    private static final StateMachine<Bank> NEXT =
            Bank.MACHINE.with(100, Coordination.MACHINE).command(7, Clear.class);

    @TempDir
    private Path directory;

    private int clusters;

    private void use(StateMachine<Bank> release, String rights, Consumer<Client<Bank>> requests) {
        Path own = directory.resolve("cluster" + clusters++);
        try (var members = new Members<>(own, 1, release, "clients.allow.anonymous = [" + rights + "]");
                var client = Clients.to(members.address("n1"))
                        .deadline(Members.TIMEOUT)
                        .connect(release)) {
            requests.accept(client);
        }
    }

    @Test
    void aRightOfAnotherReleaseIsAWarningAndGrantsNothing() {
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getLevel() + " " + event.getFormattedMessage());
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger("io.quorate.internal.config");
        Level before = logger.getLevel();
        logger.setLevel(Level.WARN);
        log.start();
        logger.addAppender(log);
        try {
            use(Bank.MACHINE, "Deposit, Balances, coordination, coordination.Add, database", client -> {
                assertThat(client.propose(new Deposit("a", 1)).join().orThrow()).isEqualTo(1);
                assertThat(client.query(new Balance("a")).join().toString()).contains("lacks the right");
            });
            await().untilAsserted(() -> assertThat(lines)
                    .filteredOn(line -> line.startsWith("WARN quorate.clients.allow.anonymous: "))
                    .hasSize(4)
                    .anyMatch(line -> line.contains("did you mean 'Balance'?")));
        } finally {
            logger.detachAppender(log);
            logger.setLevel(before);
        }
    }

    static final class Audit {}

    record Login(String user) {}

    record Alarm(String text) {}

    record Raise() implements Command<Audit, Void> {
        @Override
        public Void apply(Audit audit, Context context) {
            context.emit(new Login("ann"));
            context.emit(new Alarm("fire"));
            return null;
        }
    }

    @Test
    void aConsumerNeedsTheRightToEachRequestedEventClass() {
        StateMachine<Audit> audit = StateMachine.of(Audit::new)
                .command(1, Raise.class)
                .value(2, Login.class)
                .value(3, Alarm.class)
                .event(Login.class, 1_000)
                .event(Alarm.class, 1_000);
        use(Bank.MACHINE.with(100, audit), "audit.Raise, audit.Login", client -> {
            client.part(audit).propose(new Raise()).join().orThrow();

            assertThat(client.events(Login.class, 0).join())
                    .extracting(Event::value)
                    .containsExactly(new Login("ann"));
            for (Class<?> type : List.of(Alarm.class, Object.class)) {
                for (long position : new long[] {0, 17}) {
                    assertThat(catchThrowable(client.events(type, position)::join))
                            .hasMessageContaining("lacks the right to use Alarm; add audit.Alarm");
                }
            }
        });
    }

    /** Lets a request be refused, and repeats it with each right that a group of the pattern finds in the refusal. */
    private void follow(String rights, String advice, Consumer<Client<Bank>> request) {
        String refusal = catchThrowable(() -> use(NEXT, rights, request)).getMessage();
        Matcher advised = Pattern.compile(advice).matcher(refusal);
        assertThat(advised.find()).as(refusal).isTrue();
        for (int group = 1; group <= advised.groupCount(); group++) {
            use(NEXT, rights + ", " + advised.group(group), request);
        }
    }

    @Test
    void theAdviceForACommandOfAPartWorks() {
        follow("Deposit", "add (\\S+), or (\\S+) for all", client -> {
            try (Coordination coordination = Coordination.of(client)) {
                coordination.counter("c").add(1).join().orThrow();
            }
        });
    }

    @Test
    void theAdviceForAClassWithASharedNameWorks() {
        follow(
                "Deposit, Clear",
                "add (\\S+), or",
                client -> client.propose(new Clear("a")).join().orThrow());
    }

    @Test
    void theAdviceForAQueryWorks() {
        follow(
                "Deposit",
                "add (\\S+), or (\\S+) for all",
                client -> client.query(new Balance("a")).join().orThrow());
    }

    @Test
    void theAdviceForAClientThatMayOnlyReadWorks() {
        follow(
                "Balance",
                "Available commands: .*?(\\S*Deposit)",
                client -> client.propose(new Deposit("a", 1)).join().orThrow());
    }
}
