package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.benchmarks.stored.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Makes deposits through several sessions, checks each result, and knows the balances that the bank must have. */
final class Tellers {
    private static final int SESSIONS = 5;
    private static final int DEPOSITS_PER_TIMER = 8;
    private static final int LONGEST_BONUS_MILLIS = 3_000;
    private static final String NOTE = "x".repeat(200);

    private final Random random = new Random(1);
    private final long[] balances = new long[Bank.ACCOUNTS];
    private final List<Session<Table>> sessions = new ArrayList<>();
    private final AtomicLong deposits = new AtomicLong();
    private int longestBonusMillis = LONGEST_BONUS_MILLIS;

    /** Opens the accounts of a new bank. */
    static Tellers ofNewBank(Client<Table> client) {
        Tellers tellers = new Tellers();
        tellers.openSessions(client);
        get(tellers.sessions.get(0).propose(new Bank.Open())).orThrow();
        return tellers;
    }

    /** Lets timers fire soon, for tests that often wait for them. */
    Tellers withShortTimers() {
        longestBonusMillis = 100;
        return this;
    }

    /** Goes on with new sessions, as the clients of a restored cluster must. */
    void openSessions(Client<Table> client) {
        sessions.clear();
        for (int i = 0; i < SESSIONS; i++) {
            sessions.add(get(client.session()));
        }
    }

    /** Goes on with the same sessions through another client. */
    void moveTo(Client<Table> client) {
        sessions.replaceAll(session -> client.session(session.token()));
    }

    /** Proposes deposits together, and waits for them. Each account belongs to one session, which keeps their order. */
    void deposit(int count) {
        List<Runnable> checks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int account = random.nextInt(Bank.ACCOUNTS / 2);
            int bonusMillis = i % DEPOSITS_PER_TIMER == 0 ? 1 + random.nextInt(longestBonusMillis) : 0;
            Bank.Deposit deposit = new Bank.Deposit(account, 1L + random.nextInt(1_000_000), bonusMillis, NOTE);
            balances[account] += deposit.amount();
            balances[deposit.bonusAccount()] += bonusMillis > 0 ? deposit.amount() : 0;
            long expected = balances[account];
            var answer = sessions.get(account % SESSIONS).propose(deposit);
            checks.add(() -> assertThat(get(answer).orThrow())
                    .as("the balance of account %d", account)
                    .isEqualTo(expected));
        }
        checks.forEach(Runnable::run);
        deposits.addAndGet(count);
    }

    /** Returns the number of acknowledged deposits. Any thread may call this. */
    long deposits() {
        return deposits.get();
    }

    /** Returns the balances after all deposits and all their timers. */
    List<Long> balances() {
        return Arrays.stream(balances).boxed().toList();
    }

    /** Waits until all timers have fired, and fails unless each deposit and each bonus was paid once. */
    void awaitBalances(Client<Table> client) {
        await().pollDelay(Duration.ZERO)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get(client.query(new Bank.Balances())))
                        .isInstanceOfSatisfying(
                                Outcome.Decided.class,
                                read -> assertThat(read.result()).isEqualTo(balances())));
    }

    static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
