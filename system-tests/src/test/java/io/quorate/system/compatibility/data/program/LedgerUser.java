package io.quorate.system.compatibility.data.program;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.VersionedMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Uses the {@link Ledger}, sessions and coordination, through a replica or through a remote client. */
public abstract class LedgerUser {
    private static final Duration LONG_LEASE = Duration.ofDays(1);

    private final Coordination coordination;

    protected LedgerUser(Coordination coordination) {
        this.coordination = coordination;
    }

    protected abstract String propose(Command<Ledger, String> command);

    protected abstract Session<Ledger> openSession();

    protected abstract Session<Ledger> resume(SessionToken token);

    /** Returns {@link Ledger#text} after a linearizable read. */
    protected abstract String lines();

    /** Returns the operations by their names. */
    public final Map<String, Operation> operations() {
        return Map.ofEntries(
                Map.entry("append", args -> propose(new Ledger.Append(args.get(0)))),
                Map.entry("tick", this::tick),
                Map.entry("lines", args -> lines()),
                Map.entry("open-session", args -> openSession().token().session()),
                Map.entry("append-in-session", args -> offerInSession(args).orThrow()),
                Map.entry(
                        "offer-in-session",
                        args -> offerInSession(args).getClass().getSimpleName()),
                Map.entry("add", this::add),
                Map.entry(
                        "put",
                        args -> map().put(args.get(0), args.get(1)).join().orThrow()),
                Map.entry("get", args -> get(args.get(0))),
                Map.entry("hold", args -> request(args.get(0)).join().number()),
                Map.entry("lock-and-release", args -> lockAndRelease(args.get(0))),
                Map.entry("is-locked", args -> isLocked(args.get(0))));
    }

    private String tick(List<String> args) {
        return propose(new Ledger.Tick(args.get(0), 1, Long.parseLong(args.get(1)), Boolean.parseBoolean(args.get(2))));
    }

    private Session.Answer<String> offerInSession(List<String> args) {
        long sequence = Long.parseLong(args.get(2));
        try (Session<Ledger> session = resume(new SessionToken(args.get(0), Long.parseLong(args.get(1)), sequence))) {
            return session.propose(sequence, new Ledger.Append(args.get(3))).join();
        }
    }

    private long add(List<String> args) {
        return coordination
                .counter(args.get(0))
                .add(Long.parseLong(args.get(1)))
                .join()
                .orThrow();
    }

    private VersionedMap<String> map() {
        return coordination.map("map", Codec.text());
    }

    private String get(String key) {
        return map().get(key)
                .join()
                .orThrow()
                .map(item -> item.value() + " of version " + item.version())
                .orElse("none");
    }

    private CompletableFuture<Lease> request(String lock) {
        return coordination.lock(lock).request(LONG_LEASE);
    }

    private long lockAndRelease(String lock) {
        try (Lease lease = request(lock).join()) {
            return lease.number();
        }
    }

    /** Requests are granted in order. When a later one for a free lock is granted, this one waits only for a holder. */
    private boolean isLocked(String lock) {
        CompletableFuture<Lease> request = request(lock);
        lockAndRelease("after " + lock);
        return request.cancel(false);
    }
}
