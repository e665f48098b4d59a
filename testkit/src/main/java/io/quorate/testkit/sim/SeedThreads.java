package io.quorate.testkit.sim;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Spreads the seeds of a search over the processors. Thread-safe.
 *
 * <p>The caller runs seeds itself, and spare threads join it when they are free. So a search never waits for another one,
 * as it can in a parallel stream. All searches share the spare threads, so that they leave time for the tests beside them.
 *
 * @hidden
 */
public final class SeedThreads {
    private static final int SPARE = Runtime.getRuntime().availableProcessors() - 1;

    /** One thread for each processor, if the caller is counted. */
    public static final SeedThreads SHARED = new SeedThreads(new ForkJoinPool(Math.max(1, SPARE)), SPARE);

    private final Executor spare;
    private final int spareThreads;

    SeedThreads(Executor spare, int spareThreads) {
        this.spare = spare;
        this.spareThreads = spareThreads;
    }

    /**
     * Begins consecutive seeds in their order, and returns when all that have begun have ended.
     *
     * @param from the first seed
     * @param count the most seeds
     * @param goesOnAfter runs a seed, on any thread. After false or an exception, no further seed begins
     */
    public void run(long from, int count, LongPredicate goesOnAfter) {
        AtomicLong next = new AtomicLong();
        Runnable seeds = () -> {
            try {
                long begun = next.getAndIncrement();
                while (begun < count && goesOnAfter.test(from + begun)) {
                    begun = next.getAndIncrement();
                }
            } finally {
                next.set(count);
            }
        };
        Queue<Runnable> unclaimed = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> shares = Stream.generate(() -> CompletableFuture.runAsync(seeds, unclaimed::add))
                .limit(spareThreads + 1L)
                .toList();
        for (int i = 0; i < spareThreads; i++) {
            spare.execute(() -> claim(unclaimed));
        }
        claim(unclaimed);
        await(CompletableFuture.allOf(shares.toArray(CompletableFuture<?>[]::new)));
    }

    /** The caller also takes the shares of threads that have not come, which then have no seeds left. */
    private static void claim(Queue<Runnable> unclaimed) {
        for (Runnable share = unclaimed.poll(); share != null; share = unclaimed.poll()) {
            share.run();
        }
    }

    private static void await(CompletableFuture<Void> shares) {
        try {
            shares.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
