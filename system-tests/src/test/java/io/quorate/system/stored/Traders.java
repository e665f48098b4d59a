package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Session;
import io.quorate.store.sqlite.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Sells, cancels and buys at random, and compares each result with that of a {@link Book} that was never saved or loaded. */
final class Traders {
    private static final int PRICES = 10;
    private static final int LARGEST_ORDER = 20;

    private final Random random = new Random(Long.getLong("quorate.seed", 1));
    private final List<Command<Book, ?>> history = new ArrayList<>();
    private final Exchange exchange;
    private final Consumer<CompletableFuture<?>> wait;
    private Book model;
    private Client<?> client;
    private Session<Book> session;
    private volatile int acknowledged;

    /** {@code wait} returns when a future is done. */
    Traders(Exchange exchange, Consumer<CompletableFuture<?>> wait) {
        this.exchange = exchange;
        this.wait = wait;
        this.model = exchange.emptyBook.get();
    }

    void connect(Client<?> next) {
        client = next;
        session = get(exchange.bookOf(next).session());
    }

    /** Connects to a restored cluster, and forgets the commands after its backup, which must have at least {@code fewest}. */
    void connectAfterRestore(Client<?> next, int fewest) {
        connect(next);
        int kept = summary().commands();
        assertThat(kept).as("the commands in the backup").isBetween(fewest, history.size());
        history.subList(kept, history.size()).clear();
        acknowledged = kept;
        model = exchange.emptyBook.get();
        history.forEach(command -> command.apply(model, null));
        assertSameBook();
    }

    /** Proposes commands together, and waits for their results. */
    @SuppressWarnings("unchecked") // An exchange with a database has this state.
    void trade(int count) {
        List<Runnable> checks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Command<Book, ?> command = anyCommand();
            history.add(command);
            Object expected = command.apply(model, null);
            var answer = session.propose(command);
            checks.add(() -> assertThat(get(answer).orThrow()).as("%s", command).isEqualTo(expected));
        }
        if (exchange.hasDatabase) {
            get(((Client<Sql>) client).propose(new Exchange.Visit()));
        }
        checks.forEach(Runnable::run);
        acknowledged = history.size();
    }

    /** The book grows, so that orders stay open through many snapshots. */
    private Command<Book, ?> anyCommand() {
        int kind = random.nextInt(10);
        if (kind < 6) {
            return new Book.Sell(random.nextInt(PRICES), 1 + random.nextInt(LARGEST_ORDER));
        }
        return kind < 8 ? new Book.Cancel(anyOpenId()) : new Book.Buy(1 + random.nextInt(2 * LARGEST_ORDER));
    }

    private int anyOpenId() {
        List<Integer> open = model.openIds();
        return open.isEmpty() ? 0 : open.get(random.nextInt(open.size()));
    }

    /** Proposes a command that throws, if the exchange survives that. */
    void proposeFailure() {
        if (exchange.failsAlone) {
            var answer = session.propose(new Book.FailingCancel(anyOpenId()));
            assertThatThrownBy(() -> get(answer)).hasCauseInstanceOf(CommandFailedException.class);
        }
    }

    /** Returns the number of commands whose results were right. Any thread may call this. */
    int acknowledged() {
        return acknowledged;
    }

    void assertSameBook() {
        assertThat(summary()).isEqualTo(new Book.Summarize().ask(model));
    }

    private Book.Summary summary() {
        return get(exchange.bookOf(client).query(new Book.Summarize())).orThrow();
    }

    private <T> T get(CompletableFuture<T> future) {
        wait.accept(future);
        return future.join();
    }
}
