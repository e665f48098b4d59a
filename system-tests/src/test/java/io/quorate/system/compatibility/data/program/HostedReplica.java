package io.quorate.system.compatibility.data.program;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Command;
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
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One replica that has a {@link Ledger}, and the operations that a test can request from it. */
public final class HostedReplica extends LedgerUser {
    private final Replica<?> replica;
    private final Replica<Ledger> ledger;

    private HostedReplica(Replica<?> replica, Replica<Ledger> ledger) {
        super(Coordination.of(replica));
        this.replica = replica;
        this.ledger = ledger;
    }

    /** Starts a replica whose application is the ledger itself. */
    static Map<String, Operation> start(Path settings) {
        Replica<Ledger> replica = Quorate.start(settings, Ledger.MACHINE);
        return operationsOf(replica, replica);
    }

    /** Returns the operations of a replica, in a map that the caller may change. */
    public static Map<String, Operation> operationsOf(Replica<?> replica, Replica<Ledger> ledger) {
        HostedReplica hosted = new HostedReplica(replica, ledger);
        Map<String, Operation> all = new HashMap<>(hosted.operations());
        all.putAll(basicOperationsOf(replica));
        all.put(
                "members",
                args -> replica.status()
                        .configuration()
                        .map(HostedReplica::members)
                        .orElse("none"));
        all.put("snapshot", args -> replica.snapshot().join());
        all.put(
                "lead",
                args -> result(replica.transferLeadership(replica.status().node())));
        all.put("voters", args -> hosted.keepVoters(Integer.parseInt(args.get(0))));
        all.put("coordinate", args -> new CoordinationScript(replica.part(Coordination.MACHINE)).run());
        all.put("coordination-commands", args -> CoordinationScript.commands());
        all.put("trace", args -> new Trace(args).collect(trace -> replica.subscribe(0, trace)));
        return all;
    }

    /** Returns the operations that need neither the ledger nor coordination. */
    public static Map<String, Operation> basicOperationsOf(Replica<?> replica) {
        return Map.of("stop", args -> stop(replica), "status", args -> status(replica));
    }

    @Override
    protected String propose(Command<Ledger, String> command) {
        return ledger.propose(command).join().orThrow();
    }

    @Override
    protected Session<Ledger> openSession() {
        return ledger.session().join();
    }

    @Override
    protected Session<Ledger> resume(SessionToken token) {
        return ledger.session(token);
    }

    @Override
    protected String lines() {
        return ledger.read(Ledger::text, Consistency.LINEARIZABLE).join().orThrow();
    }

    /** Closes the replica, and returns the last index of its log. */
    private static long stop(Replica<?> replica) {
        replica.close();
        return replica.status().last();
    }

    private static String status(Replica<?> replica) {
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
                String.valueOf(status.applied()),
                status.health().toString());
    }

    private static String members(Configuration of) {
        return of.id() + " voters " + text(of.voters()) + " leaving " + text(of.leaving()) + " learners "
                + text(of.learners());
    }

    private static String text(List<Member> members) {
        return members.stream()
                .map(member -> member.id().text() + "=" + member.incarnation() + "@" + member.address())
                .sorted()
                .collect(Collectors.joining(" ", "[", "]"));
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
}
