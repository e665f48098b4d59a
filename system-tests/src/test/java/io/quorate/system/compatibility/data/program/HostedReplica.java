package io.quorate.system.compatibility.data.program;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Codec;
import io.quorate.api.Configuration;
import io.quorate.api.Consistency;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.VersionedMap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** One replica of the {@link Ledger}, and the operations that a test can request from it. */
final class HostedReplica {
    private static final Duration LONG_LEASE = Duration.ofDays(1);

    private final Replica<Ledger> replica;
    private final Coordination coordination;
    private final Map<String, Function<List<String>, Object>> operations;

    HostedReplica(Path settings) {
        replica = Quorate.start(settings, Ledger.MACHINE);
        coordination = Coordination.of(replica);
        operations = Map.ofEntries(
                Map.entry("stop", args -> stop()),
                Map.entry("status", args -> status()),
                Map.entry(
                        "append",
                        args -> replica.propose(new Ledger.Append(args.get(0)))
                                .join()
                                .orThrow()),
                Map.entry("tick", this::tick),
                Map.entry(
                        "lines",
                        args -> replica.read(Ledger::text, Consistency.LINEARIZABLE)
                                .join()
                                .orThrow()),
                Map.entry("snapshot", args -> replica.snapshot().join()),
                Map.entry(
                        "lead",
                        args -> result(
                                replica.transferLeadership(replica.status().node()))),
                Map.entry("voters", args -> keepVoters(Integer.parseInt(args.get(0)))),
                Map.entry(
                        "open-session", args -> replica.session().join().token().session()),
                Map.entry("append-in-session", this::appendInSession),
                Map.entry("add", this::add),
                Map.entry(
                        "put",
                        args -> map().put(args.get(0), args.get(1)).join().orThrow()),
                Map.entry("get", args -> get(args.get(0))),
                Map.entry("hold", args -> request(args.get(0)).join().number()),
                Map.entry("lock-and-release", args -> lockAndRelease(args.get(0))),
                Map.entry("is-locked", args -> isLocked(args.get(0))));
    }

    Object run(String operation, List<String> args) {
        return operations.get(operation).apply(args);
    }

    /** Closes the replica, and returns the last index of its log. */
    private long stop() {
        replica.close();
        return replica.status().last();
    }

    private String status() {
        ReplicaStatus status = replica.status();
        return String.join(
                " ",
                String.valueOf(status.canServe()),
                status.leader().map(NodeId::text).orElse("none"),
                String.valueOf(status.configuration().map(Configuration::epoch).orElse(0L)),
                status.configuration().map(Configuration::protocol).orElse("none"),
                String.valueOf(status.version()),
                String.valueOf(status.base()),
                String.valueOf(status.snapshot()),
                status.health().toString());
    }

    private String tick(List<String> args) {
        Ledger.Tick first =
                new Ledger.Tick(args.get(0), 1, Long.parseLong(args.get(1)), Boolean.parseBoolean(args.get(2)));
        return replica.propose(first).join().orThrow();
    }

    /** Makes the first members voters, and the others learners. */
    private Change.Result keepVoters(int count) {
        Configuration present = replica.status().configuration().orElseThrow();
        List<Member> all = present.members().stream().sorted().toList();
        return result(replica.reconfigure(
                present.withMembers(all.subList(0, count), all.subList(count, all.size()), Quorums.majority(count))));
    }

    private static Change.Result result(Change change) {
        return change.result().toCompletableFuture().join();
    }

    private String appendInSession(List<String> args) {
        long sequence = Long.parseLong(args.get(2));
        try (Session<Ledger> session =
                replica.session(new SessionToken(args.get(0), Long.parseLong(args.get(1)), sequence))) {
            return session.propose(sequence, new Ledger.Append(args.get(3)))
                    .join()
                    .orThrow();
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
