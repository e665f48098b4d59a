package io.quorate.examples.kv.redis;

import io.quorate.api.Change;
import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Consistency;
import io.quorate.api.DecidedEntry;
import io.quorate.api.Member;
import io.quorate.api.Metrics;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** A replica without a cluster: a local state machine. Tests can delay its answers or make it fail. */
final class InProcessReplica implements Replica<KvStore> {
    private final KvStore store = new KvStore();
    private final Deque<Runnable> held = new ArrayDeque<>();
    private final List<String> seen = new ArrayList<>();
    private Optional<Outcome<?>> failure = Optional.empty();
    private Supplier<CompletableFuture<Outcome<?>>> nextWrite;
    private boolean holding;
    private long index;

    @Override
    public synchronized <R> CompletableFuture<Outcome<R>> propose(Command<KvStore, R> command) {
        seen.add("propose " + (command instanceof KvCommand single ? single.op() : "transaction"));
        index++;
        if (nextWrite != null) {
            Supplier<CompletableFuture<Outcome<?>>> instead = nextWrite;
            nextWrite = null;
            command.apply(store, null);
            return instead.get().thenApply(InProcessReplica::withoutResult);
        }
        return serve(() -> command.apply(store, null)); // The commands of this application use no context.
    }

    @Override
    public CompletableFuture<Session<KvStore>> session() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Session<KvStore> session(SessionToken token) {
        throw new UnsupportedOperationException();
    }

    @Override
    public synchronized <A> CompletableFuture<Outcome<A>> read(
            Function<? super KvStore, ? extends A> question, Consistency consistency) {
        seen.add("read " + ((KvCommand) question).op());
        return serve(() -> question.apply(store));
    }

    @SuppressWarnings("unchecked") // A failure has no result.
    private static <A> Outcome<A> withoutResult(Outcome<?> failure) {
        return (Outcome<A>) failure;
    }

    private <A> CompletableFuture<Outcome<A>> serve(Supplier<A> answer) {
        CompletableFuture<Outcome<A>> stage = new CompletableFuture<>();
        Runnable step = () -> stage.complete(
                failure.isPresent() ? withoutResult(failure.get()) : new Outcome.Decided<>(index, answer.get()));
        if (holding) {
            held.add(step);
        } else {
            step.run();
        }
        return stage;
    }

    synchronized void hold() {
        holding = true;
    }

    /** Answers all delayed requests, oldest first. New requests are no longer delayed. */
    synchronized void release() {
        holding = false;
        while (!held.isEmpty()) {
            held.remove().run();
        }
    }

    synchronized void releaseOne() {
        held.remove().run();
    }

    synchronized List<String> seen() {
        return List.copyOf(seen);
    }

    synchronized void failWith(Outcome<?> outcome) {
        failure = Optional.of(outcome);
    }

    /** Applies the next write, but gives the server what the function returns or throws. */
    synchronized void hideNextResult(Supplier<CompletableFuture<Outcome<?>>> instead) {
        nextWrite = instead;
    }

    synchronized void recover() {
        failure = Optional.empty();
    }

    @Override
    public <A> CompletableFuture<A> await(Function<? super KvStore, Optional<A>> question) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(long after, Subscriber subscriber) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Metrics metrics() {
        throw new UnsupportedOperationException();
    }

    @Override
    public <P> Replica<P> part(StateMachine<P> part) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<List<DecidedEntry>> decided(long from, int maxBytes) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        return CompletableFuture.failedFuture(new IllegalStateException("there is nothing to take"));
    }

    @Override
    public Change reconfigure(Configuration next) {
        throw new UnsupportedOperationException("a local replica has no members to change");
    }

    @Override
    public Change addLearner(NodeId node, boolean waitUntilCaughtUp) {
        throw new UnsupportedOperationException("a local replica has no members to change");
    }

    @Override
    public Change removeLearner(NodeId node) {
        throw new UnsupportedOperationException("a local replica has no members to change");
    }

    @Override
    public Change transferLeadership(NodeId node) {
        throw new UnsupportedOperationException("a local replica has no members to change");
    }

    @Override
    public Change updateAddress(NodeId node, String address) {
        throw new UnsupportedOperationException("a local replica has no members to change");
    }

    @Override
    public ReplicaStatus status() {
        Member member = new Member(NodeId.of("n1"), new UUID(0, 1), "127.0.0.1:7401");
        return new ReplicaStatus(
                NodeId.of("n1"),
                Role.CANDIDATE,
                Optional.of(NodeId.of("n2")),
                Optional.of(Configuration.genesis("omnipaxos", List.of(member))),
                List.of(),
                9,
                8,
                7,
                6,
                6,
                1,
                ReplicaStatus.Health.SERVING);
    }

    @Override
    public void onChange(StatusListener listener) {}

    @Override
    public void close() {}
}
