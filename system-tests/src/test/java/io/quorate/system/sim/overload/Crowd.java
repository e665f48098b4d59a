package io.quorate.system.sim.overload;

import io.quorate.api.Client;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Outcome;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.RequestMix.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Up to a hundred callers, local and remote, which come and go. A load of 1 keeps the bottleneck busy all the time. */
final class Crowd {
    private static final int RETRY_MICROS = 100_000;

    /** The ends of the attempts in some time. A command that has thrown was answered, too. */
    static final class Tally {
        private final Map<String, Integer> outcomes = new TreeMap<>();
        long answeredMicros;
        int answered;
        int unknown;
        int refused;
        long slowestMillis;

        private void add(Request request, Outcome<?> outcome, long millis) {
            slowestMillis = Math.max(slowestMillis, millis);
            outcomes.merge(request.name() + " " + outcome.getClass().getSimpleName(), 1, Integer::sum);
            if (outcome instanceof Outcome.Decided) {
                answered++;
                answeredMicros += request.micros();
            } else if (outcome instanceof Outcome.Unknown) {
                unknown++;
            } else {
                refused++;
            }
        }

        @Override
        public String toString() {
            return outcomes + ", the slowest in " + slowestMillis + " ms";
        }
    }

    private final class Caller {
        private final boolean isRemote = random.chance(remoteShare);
        private final String node = random.any(nodes);
        private final Client<Shop> client = isRemote ? cluster.dial(node).client() : cluster.client(node, false);
        private boolean hasLeft;
    }

    private final BusyCluster cluster;
    private final Randomness random;
    final RequestMix mix;
    private final List<String> nodes;
    private final int size;
    private final double remoteShare;
    private final int retries;
    private final List<Caller> callers = new ArrayList<>();
    private Tally tally = new Tally();
    /** The loops of an earlier phase end. */
    private int phase;

    private int open;

    /** Creates callers whose number and places follow from the seed and their name. */
    Crowd(BusyCluster cluster, String name, RequestMix mix, List<String> nodes) {
        this.cluster = cluster;
        this.random = Randomness.of(cluster.sim.world.setup.seed(), name);
        this.mix = mix;
        this.nodes = nodes;
        size = (int) random.between(1, random.any(List.of(1, 4, 20, 100)));
        remoteShare = random.any(List.of(0.0, 0.7, 1.0, 1.0));
        retries = random.any(List.of(0, 3));
        for (long first = random.between(1, size); first > 0; first--) {
            callers.add(new Caller());
        }
    }

    /** Remote clients leave a node that misses their deadlines. */
    boolean staysOnOneNode(boolean stalls) {
        return nodes.size() == 1 && (!stalls || remoteShare == 0);
    }

    /** Lets the other callers come within some time. */
    void grow(long millis) {
        for (int i = callers.size(); i < size; i++) {
            after(random.below(1_000 * millis), () -> callers.add(new Caller()));
        }
    }

    /** Replaces up to a fifth of the callers within some time. They do not wait for their outcomes. */
    void turnOver(long millis) {
        for (long left = random.between(0, size / 5); left > 0; left--) {
            after(random.below(1_000 * millis), () -> {
                Caller leaver = callers.set((int) random.below(callers.size()), new Caller());
                leaver.hasLeft = leaver.isRemote;
                if (leaver.isRemote) {
                    leaver.client.close();
                }
            });
        }
    }

    /** Asks for some time of work at once. */
    void burst(double millis) {
        for (double left = 1_000 * millis; left > 0; ) {
            Request request = mix.draw();
            left -= request.micros();
            attempt(random.any(callers), request, retries, () -> {});
        }
    }

    /** Makes first attempts at a steady load, whatever their outcomes: an open loop. */
    void offer(double load) {
        offer(load, ++phase);
    }

    private void offer(double load, int ofPhase) {
        if (ofPhase == phase) {
            Request request = mix.draw();
            attempt(random.any(callers), request, retries, () -> {});
            after((long) (request.micros() / load), () -> offer(load, ofPhase));
        }
    }

    /** Keeps some time of work open, as a semaphore does: a closed loop. */
    void keepOpen(double millis) {
        phase++;
        for (double left = 1_000 * millis; left > 0; ) {
            Request request = mix.draw();
            left -= request.micros();
            repeat(request, phase);
        }
    }

    private void repeat(Request request, int ofPhase) {
        if (ofPhase == phase) {
            // Requests that cost nothing would otherwise go round as fast as the simulation can.
            long pause = request.micros() == 0 ? 10 * RETRY_MICROS : 0;
            attempt(random.any(callers), request, retries, () -> after(pause, () -> repeat(request, ofPhase)));
        }
    }

    private void attempt(Caller caller, Request request, int retriesLeft, Runnable then) {
        open++;
        long began = cluster.sim.nowMillis();
        var unused = request.call()
                .apply(caller.client)
                .exceptionally(this::thrown)
                .thenAccept(outcome -> {
                    open--;
                    if (!caller.hasLeft) {
                        tally.add(request, outcome, cluster.sim.nowMillis() - began);
                    }
                    if (outcome instanceof Outcome.Decided) {
                        then.run();
                    } else if (retriesLeft == 0) {
                        after(3 * RETRY_MICROS, then);
                    } else {
                        after(RETRY_MICROS, () -> attempt(caller, request, retriesLeft - 1, then));
                    }
                });
    }

    private Outcome<Integer> thrown(Throwable failure) {
        if (!(failure instanceof CommandFailedException)) {
            cluster.sim.world.failed("a call has failed: " + failure, failure);
        }
        return new Outcome.Decided<>(0, 0);
    }

    private void after(long micros, Runnable task) {
        cluster.sim.world.scheduler.after(micros, task);
    }

    /** Counts the outcomes from now on, until the next call. */
    Tally count() {
        tally = new Tally();
        return tally;
    }

    /** Makes no more first attempts, and runs the cluster until the open ones have ended. */
    void finish() {
        phase++;
        cluster.sim.await(() -> "the end of " + open + " calls", () -> open == 0, 60_000);
    }

    @Override
    public String toString() {
        return size + " callers on " + nodes + ", " + remoteShare + " of them remote, " + retries + " retries, " + mix;
    }
}
