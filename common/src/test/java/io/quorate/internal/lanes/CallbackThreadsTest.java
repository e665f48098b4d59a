package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test gives the ticks itself, so no case depends on real time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallbackThreadsTest {
    private final Lane applier = new Lane("applier");
    private final ExecutorService pool = Executors.newCachedThreadPool();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final CallbackThreads callbacks = new CallbackThreads("callbacks", applier, pool, warnings::add);
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final Semaphore entered = new Semaphore(0);

    @AfterEach
    void end() {
        unblocked.complete(null);
        applier.end();
        pool.shutdown();
    }

    private void block() {
        entered.release();
        unblocked.join();
    }

    private void tick(int count) {
        for (int i = 0; i < count; i++) {
            callbacks.tick();
        }
    }

    private void leaveBlockedCallbackBehind() {
        entered.acquireUninterruptibly();
        tick(CallbackThreads.OVERTAKE_TICKS + 1);
    }

    private <T> CompletableFuture<T> onApplier(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, applier);
    }

    private <T> CompletableFuture<T> asCallback(Supplier<T> callback) {
        return CompletableFuture.supplyAsync(callback, callbacks);
    }

    @Test
    void theApplierRunsItsOwnCallbacksAfterItsTaskAndInOrder() {
        List<String> ran = new CopyOnWriteArrayList<>();
        applier.execute(() -> {
            callbacks.execute(() -> ran.add("first on " + Thread.currentThread().getName()));
            callbacks.execute(() -> ran.add("second"));
            applier.executeFirst(() -> ran.add("report"));
            ran.add("task");
        });
        onApplier(() -> ran.add("next task")).join();
        assertThat(ran).containsExactly("task", "first on applier", "second", "report", "next task");
    }

    /** Lets the applier run a callback, and returns the result of a second one behind it. */
    private CompletableFuture<Boolean> behind(Runnable callback) {
        CompletableFuture<Boolean> later = onApplier(() -> {
                    callbacks.execute(callback);
                    return asCallback(() -> true);
                })
                .join();
        entered.acquireUninterruptibly();
        return later;
    }

    @Test
    void theApplierContinuesBesideASlowCallbackAndTheOthersKeepTheirOrder() {
        CompletableFuture<Thread> slow = new CompletableFuture<>();
        CompletableFuture<Boolean> later = behind(() -> {
            slow.complete(Thread.currentThread());
            block();
        });
        CompletableFuture<Thread> last = asCallback(Thread::currentThread);
        tick(CallbackThreads.TIMEOUT_TICKS + 1);
        assertThat(onApplier(() -> Thread.currentThread().getName()).join()).isEqualTo("applier");
        tick(CallbackThreads.OVERTAKE_TICKS - CallbackThreads.TIMEOUT_TICKS - 1);
        assertThat(later).isNotDone();
        assertThat(callbacks.problem()).isPresent();
        unblocked.complete(null);
        assertThat(last.join()).isSameAs(slow.join());
        assertThat(warnings).isEmpty();
    }

    @Test
    void aCallbackThatDoesNotReturnIsOvertakenWithAWarning() {
        CompletableFuture<Boolean> later = behind(this::block);
        tick(CallbackThreads.OVERTAKE_TICKS + 1);
        assertThat(later.join()).isTrue();
        assertThat(warnings).singleElement().asString().contains("has not returned for 3 s", "threads named callbacks");
    }

    /** Returns when a thread is parked. */
    private static void awaitParked(Thread thread) {
        while (LockSupport.getBlocker(thread) == null) {
            Thread.onSpinWait();
        }
    }

    /** Lets a callback wait for a reply that is behind it in the queue. */
    private void checkIsOvertakenEarly(ThrowingConsumer<CompletableFuture<String>> wait) {
        Reply<String> reply = new Reply<>(callbacks);
        CompletableFuture<Thread> waiting = new CompletableFuture<>();
        CompletableFuture<Void> returned = CompletableFuture.runAsync(
                () -> {
                    waiting.complete(Thread.currentThread());
                    wait.accept(reply);
                },
                callbacks);
        awaitParked(waiting.join());
        reply.send("answer");
        tick(CallbackThreads.TIMEOUT_TICKS + 1);
        returned.join();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aCallbackThatWaitsForAReplyIsOvertakenEarly() {
        checkIsOvertakenEarly(CompletableFuture::join);
        checkIsOvertakenEarly(CompletableFuture::get);
        checkIsOvertakenEarly(reply -> reply.get(1, TimeUnit.MINUTES));
        checkIsOvertakenEarly(reply -> reply.thenApply(String::length).copy().join());
    }

    /** Lets a callback make a request and then block, and returns its thread when the reply waits behind it. */
    private Thread blockAfterRequest(ThrowingConsumer<CompletableFuture<String>> rest) {
        CompletableFuture<Reply<String>> request = new CompletableFuture<>();
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        callbacks.execute(() -> {
            request.complete(new Reply<>(callbacks));
            thread.complete(Thread.currentThread());
            rest.accept(request.join());
            entered.release();
        });
        awaitParked(thread.join());
        request.join().send("answer");
        return thread.join();
    }

    @Test
    void aCallbackThatWaitsForItsRequestThroughAnotherFutureIsOvertakenEarly() {
        List<ThrowingConsumer<CompletableFuture<String>>> waits = List.of(
                reply -> CompletableFuture.allOf(reply, reply.copy()).join(),
                reply -> CompletableFuture.anyOf(reply.thenApply(String::length), unblocked)
                        .get(),
                reply -> reply.minimalCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES),
                reply -> CompletableFuture.completedFuture(1)
                        .thenCompose(one -> reply)
                        .join());
        for (ThrowingConsumer<CompletableFuture<String>> wait : waits) {
            blockAfterRequest(wait);
            tick(CallbackThreads.TIMEOUT_TICKS + 1);
            entered.acquireUninterruptibly();
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void aCallbackThatMakesARequestAndWaitsForSomethingElseKeepsItsOrder() {
        Semaphore other = new Semaphore(0);
        checkKeepsOrder(reply -> other.acquire(CompletableFuture.allOf(reply).isDone() ? 0 : 1), other::release);
        checkKeepsOrder(
                reply -> {
                    reply.thenApply(String::length).thenAccept(other::release);
                    unblocked.join();
                },
                () -> unblocked.complete(null));
    }

    private void checkKeepsOrder(ThrowingConsumer<CompletableFuture<String>> rest, Runnable release) {
        Thread slow = blockAfterRequest(rest);
        CompletableFuture<Thread> last = asCallback(Thread::currentThread);
        tick(CallbackThreads.OVERTAKE_TICKS - 1);
        release.run();
        assertThat(last.join()).isSameAs(slow);
    }

    @Test
    void waitsOfOtherThreadsAndForOtherReplicasLetNoCallbackOvertake() {
        Reply<Boolean> own = new Reply<>(callbacks);
        Reply<Boolean> foreign = new Reply<>(Callbacks.DIRECT);
        CompletableFuture<Thread> runner = new CompletableFuture<>();
        behind(() -> {
            runner.complete(Thread.currentThread());
            entered.release();
            foreign.join();
        });
        CompletableFuture<Thread> last = asCallback(Thread::currentThread);
        Thread client = new Thread(own::join);
        client.start();
        awaitParked(client);
        awaitParked(runner.join());
        tick(CallbackThreads.OVERTAKE_TICKS);
        foreign.send(true);
        own.send(true);
        assertThat(last.join()).isSameAs(runner.join());
    }

    @Test
    void callbacksDoNotWaitForAStateMachineThatHangs() {
        CompletableFuture<Boolean> ran = new CompletableFuture<>();
        applier.execute(() -> {
            callbacks.execute(() -> ran.complete(true));
            block();
        });
        entered.acquireUninterruptibly();
        tick(2);
        assertThat(ran.join()).isTrue();
    }

    @Test
    void theApplierPassesManySlowCallbacksToThePool() {
        CompletableFuture<CompletableFuture<String>> last = onApplier(() -> {
            for (int i = 0; i < CallbackThreads.TIMEOUT_TICKS; i++) {
                callbacks.execute(callbacks::tick);
            }
            return asCallback(() -> Thread.currentThread().getName());
        });
        assertThat(last.join().join()).startsWith("pool");
    }

    @Test
    void anInterruptWorksWithinACallbackAndReachesNothingElse() {
        List<Boolean> flags = new CopyOnWriteArrayList<>();
        Runnable note = () -> flags.add(Thread.currentThread().isInterrupted());
        Runnable interrupt = () -> {
            Thread.currentThread().interrupt();
            note.run();
        };
        applier.execute(() -> List.of(interrupt, note, interrupt).forEach(callbacks::execute));
        applier.execute(note);
        applier.execute(interrupt);
        onApplier(() -> true).join();
        assertThat(flags).containsExactly(true, false, true, false, false);
    }

    @Test
    void manyBlockedCallbacksRefuseNewRequestsButNotTheRepliesThatTheyAwait() {
        for (int i = 1; i <= CallbackThreads.MAX_BLOCKED; i++) {
            assertThat(callbacks.isFull()).isFalse();
            callbacks.execute(this::block);
            leaveBlockedCallbackBehind();
        }
        assertThat(callbacks.isFull()).isTrue();
        assertThat(callbacks.problem()).isPresent();
        assertThat(asCallback(() -> unblocked.complete(null)).join()).isTrue();
        while (callbacks.isFull()) {
            tick(1);
        }
        assertThat(callbacks.problem()).isEmpty();
    }

    @Test
    void theProblemLastsAsLongAsAResultHasWaitedForSeconds() {
        List<Boolean> reported = new CopyOnWriteArrayList<>();
        Runnable slow = () -> {
            tick(1);
            reported.add(callbacks.problem().isPresent());
        };
        callbacks.execute(this::block);
        for (int i = 0; i < 3 * CallbackThreads.PROBLEM_TICKS; i++) {
            callbacks.execute(slow);
        }
        CompletableFuture<Boolean> last = asCallback(() -> true);
        unblocked.complete(null);
        last.join();
        assertThat(reported).isSorted().startsWith(false).endsWith(true);
    }

    @Test
    void aLongQueueRefusesNewRequests() {
        callbacks.execute(this::block);
        entered.acquireUninterruptibly();
        for (int i = 0; i < Callbacks.MAX_WAITING; i++) {
            callbacks.execute(() -> {});
        }
        tick(1);
        assertThat(callbacks.isFull()).isTrue();
    }

    @Test
    void theEndComesEvenIfEachCallbackAddsAnother() {
        callbacks.execute(new Runnable() {
            @Override
            public void run() {
                Reply<Boolean> refusal = new Reply<>(callbacks);
                refusal.send(true);
                if (!refusal.isDone()) {
                    callbacks.execute(this);
                }
            }
        });
        callbacks.close();
        while (!callbacks.end()) {
            Thread.onSpinWait();
        }
        assertThat(pool.isShutdown()).isTrue();
    }

    @Test
    void aBlockedListenerGetsTheNewestEventsInOrderWhenItReturns() {
        List<Integer> heard = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> heardAll = new CompletableFuture<>();
        int last = 10 * Listener.MAX_WAITING;
        Listener<Integer> listener = new Listener<>(
                event -> {
                    heard.add(event);
                    block();
                    if (event == last) {
                        heardAll.complete(null);
                    }
                },
                callbacks);
        listener.tell(0);
        leaveBlockedCallbackBehind();
        for (int event = 1; event <= last; event++) {
            listener.tell(event);
        }
        asCallback(() -> true).join();
        assertThat(heard).containsExactly(0);
        unblocked.complete(null);
        heardAll.join();
        assertThat(heard).isSorted().hasSize(1 + Listener.MAX_WAITING);
    }

    @Test
    void cancellingAReplyCancelsItsSource() {
        CompletableFuture<String> source = new CompletableFuture<>();
        Reply.of(source, callbacks).cancel(false);
        assertThat(source).isCancelled();
    }
}
