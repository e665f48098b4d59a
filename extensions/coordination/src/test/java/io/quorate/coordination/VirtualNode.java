package io.quorate.coordination;

import io.quorate.api.Command;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * A node with a replica that applies each command at once, and with a clock that the test moves. All clients of the test use
 * the same state. The test can let commands fail.
 */
final class VirtualNode implements VirtualClientThread {
    final AppliedLog log = new AppliedLog();
    final Coordination coordination;
    private final TreeMap<Long, Runnable> tasks = new TreeMap<>();
    private final List<Question> questions = new ArrayList<>();
    private volatile long now;
    private long count;
    private Optional<Outcome<?>> failure = Optional.empty();
    private boolean loses;
    private Health health = Health.SERVING;
    int proposals;
    /** The time that the outcome of a command needs. */
    long answerMillis;

    /** The number of commands that still succeed after {@link #breaks}. */
    int commandsBeforeFailure;
    /** True if only the first command that fails can be applied. */
    boolean losesLaterCommands;
    /** True while the questions of clients are not asked, as within one batch. */
    boolean isInBatch;
    /** True while a task of the client's thread runs. */
    boolean isOnClientThread;

    private record Question(Function<CoordinationState, Optional<?>> function, CompletableFuture<Object> answer) {}

    VirtualNode() {
        coordination = new Coordination(replica(), this, 1);
    }

    @SuppressWarnings("unchecked") // The proxy implements the interface; the test uses these methods only.
    Replica<CoordinationState> replica() {
        return (Replica<CoordinationState>) Proxy.newProxyInstance(
                Replica.class.getClassLoader(),
                new Class<?>[] {Replica.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "propose" -> answer(propose((Command<CoordinationState, ?>) arguments[0]));
                    case "read" ->
                        CompletableFuture.completedFuture(new Outcome.Decided<>(
                                log.index(), ((Function<CoordinationState, ?>) arguments[0]).apply(log.state())));
                    case "await" -> await((Function<CoordinationState, Optional<?>>) arguments[0]);
                    case "status" -> status();
                    case "close" -> null;
                    case "query", "health" -> InvocationHandler.invokeDefault(proxy, method, arguments);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private ReplicaStatus status() {
        return new ReplicaStatus(
                NodeId.of("n1"),
                Role.LEADER,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                0,
                0,
                log.index(),
                0,
                0,
                1,
                health);
    }

    private Outcome<?> propose(Command<CoordinationState, ?> command) {
        proposals++;
        boolean fails = failure.isPresent() && commandsBeforeFailure-- <= 0;
        if (fails && loses) {
            return failure.get();
        }
        Object result = log.apply(command);
        loses |= fails && losesLaterCommands;
        askAll();
        return fails ? failure.get() : new Outcome.Decided<>(log.index(), result);
    }

    private CompletableFuture<Object> await(Function<CoordinationState, Optional<?>> function) {
        Question question = new Question(function, new CompletableFuture<>());
        questions.add(question);
        askAll();
        return question.answer;
    }

    private void askAll() {
        questions.removeIf(question -> question.answer.isDone());
        for (Question question : isInBatch ? List.<Question>of() : questions) {
            try {
                question.function.apply(log.state()).ifPresent(question.answer::complete);
            } catch (RuntimeException | Error e) {
                question.answer.completeExceptionally(e);
            }
        }
    }

    /** Returns the number of questions that wait. */
    int questions() {
        askAll();
        return questions.size();
    }

    /** Lets all commands end with an outcome, without applying them. */
    void refuses(Outcome<?> outcome) {
        failure = Optional.of(outcome);
        loses = true;
    }

    private CompletableFuture<Outcome<?>> answer(Outcome<?> outcome) {
        CompletableFuture<Outcome<?>> answer = new CompletableFuture<>();
        if (answerMillis == 0) {
            answer.complete(outcome);
        } else {
            after(answerMillis, () -> answer.complete(outcome));
        }
        return answer;
    }

    /** Lets all commands end with an unknown outcome. */
    void breaks(boolean commandsAreLost) {
        failure = Optional.of(new Outcome.Unknown<>("the test says so"));
        loses = commandsAreLost;
    }

    void heals() {
        failure = Optional.empty();
        health = Health.SERVING;
    }

    void halts() {
        breaks(true);
        health = new Health(Health.State.HALTED, "a broken disk");
    }

    /** Moves the clocks of the cluster and of the clients. A callback may call this to block for a while. */
    void advance(long millis) {
        long end = now + millis;
        for (Optional<Runnable> task = next(end); task.isPresent(); task = next(end)) {
            task.get().run();
        }
        moveTo(end);
    }

    /** Tasks are ordered by time, and then by their number. */
    private synchronized Optional<Runnable> next(long end) {
        if (!tasks.isEmpty() && tasks.firstKey() >> 24 <= end) {
            moveTo(tasks.firstKey() >> 24);
            return Optional.of(tasks.pollFirstEntry().getValue());
        }
        return Optional.empty();
    }

    private void moveTo(long moment) {
        if (moment > now) {
            log.advance(moment - now);
            now = moment;
            askAll();
        }
    }

    @Override
    public long millis() {
        return now;
    }

    @Override
    public synchronized void after(long millis, Runnable task) {
        tasks.put(((now + millis) << 24) + count++, task);
    }

    @Override
    public void soon(Runnable task) {
        after(0, () -> {
            isOnClientThread = true;
            try {
                task.run();
            } finally {
                isOnClientThread = false;
            }
        });
    }

    @Override
    public void await(Future<?> done, long maxMillis) {
        for (long end = now + maxMillis; !done.isDone() && now < end; ) {
            advance(1);
        }
    }
}
