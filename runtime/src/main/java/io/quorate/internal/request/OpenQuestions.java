package io.quorate.internal.request;

import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The questions that wait until the state has an answer. The loop adds and ends them, and the applier's lane asks them
 * after each batch of commands.
 */
public final class OpenQuestions {
    private record Question<A>(Supplier<Optional<A>> question, CompletableFuture<A> answer) {
        /** Asks once. An exception reaches only the client of this question. */
        void ask() {
            if (!answer.isDone()) {
                try {
                    question.get().ifPresent(answer::complete);
                } catch (Throwable e) {
                    answer.completeExceptionally(e);
                }
            }
        }
    }

    private final int most;
    private final Executor applier;
    private final NavigableMap<Long, Question<?>> waiting = new ConcurrentSkipListMap<>();
    /** The size of {@link #waiting}, which would take long to count. */
    private final AtomicInteger size = new AtomicInteger();

    private Optional<String> closed = Optional.empty();
    private long last;

    /**
     * Creates an object without questions.
     *
     * @param most the limit on waiting questions
     * @param applier the applier's lane
     */
    public OpenQuestions(int most, Executor applier) {
        this.most = most;
        this.applier = applier;
    }

    /**
     * Asks a question now, and after each batch until it has an answer.
     *
     * @param question asks the state; called on the applier's lane
     * @param answer gets the answer; the client may complete it earlier
     * @param start runs a task as soon as this replica may use its state
     * @param <A> the type of the answer
     */
    public <A> void add(Supplier<Optional<A>> question, CompletableFuture<A> answer, Executor start) {
        if (closed.isPresent()) {
            answer.completeExceptionally(new IllegalStateException(closed.get()));
        } else if (size.get() >= most) {
            answer.completeExceptionally(new IllegalStateException(
                    most + " questions wait for an answer already; the limit is limits.waiting-reads"));
        } else {
            long number = ++last;
            Question<A> added = new Question<>(question, answer);
            waiting.put(number, added);
            size.incrementAndGet();
            CompletionStage<A> end = answer;
            end.whenComplete((given, failure) -> {
                waiting.remove(number);
                size.decrementAndGet();
            });
            start.execute(() -> applier.execute(added::ask));
        }
    }

    /** Asks all questions again, after the state has changed. Runs on the applier's lane. */
    public void askAll() {
        if (!waiting.isEmpty()) {
            waiting.values().forEach(Question::ask);
        }
    }

    /** True if no question waits. */
    public boolean isEmpty() {
        return size.get() == 0;
    }

    /** Ends the waiting questions, because the state does not change any more. */
    void end(String reason) {
        waiting.values().forEach(question -> question.answer.completeExceptionally(new IllegalStateException(reason)));
    }

    /** Ends the waiting questions, and refuses new ones from now on. */
    void close(String reason) {
        closed = Optional.of(reason);
        end(reason);
    }
}
