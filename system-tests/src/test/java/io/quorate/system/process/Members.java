package io.quorate.system.process;

import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.ServiceLoader;
import java.util.function.Function;

/** Changes the members and the protocol of a cluster of real processes, as an operator does. */
final class Members {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final KvCluster cluster;
    /** The last protocol that was requested. */
    private String protocol = "";

    Members(KvCluster cluster) {
        this.cluster = cluster;
    }

    /** Requests that the other voters become learners. */
    void keepVoters(List<String> voters, Duration timeout) {
        change(
                voters.get(0),
                timeout,
                now -> configuration(now)
                        .withVoters(voters.toArray(String[]::new))
                        .retaining(true));
    }

    void changeProtocol(String node, Duration timeout) {
        change(node, timeout, now -> {
            protocol = configuration(now).protocol().equals("raft") ? "omnipaxos" : "raft";
            return configuration(now).withProtocol(protocol);
        });
    }

    /** Makes all nodes voters, also those with a new directory. Returns false if no node could do it. */
    boolean restore() {
        return cluster.names().stream().anyMatch(node -> change(node, TIMEOUT, this::restored));
    }

    private Configuration restored(ReplicaStatus now) {
        Configuration next = configuration(now);
        for (Member waiting : now.waiting()) {
            if (next.member(waiting.id()).isPresent()) {
                next = next.withReplaced(waiting.id().text());
            }
        }
        return next.withVoters(cluster.names().toArray(String[]::new))
                .withProtocol(protocol.isEmpty() ? next.protocol() : protocol);
    }

    private static Configuration configuration(ReplicaStatus now) {
        return now.configuration().orElseThrow();
    }

    /** Requests a change through any node. During other faults, any result is right. */
    private boolean change(String node, Duration timeout, Function<ReplicaStatus, Configuration> change) {
        try {
            AdminClient admin = admin(node, timeout);
            ReplicaStatus now = admin.status().status();
            Configuration wanted = change.apply(now);
            Result result = admin.change(new ChangeRequest.Reconfigure(wanted), progress -> {});
            boolean done = result instanceof Result.Done;
            if (!done || !wanted.equals(configuration(now))) {
                FaultRound.note("change through " + node + " to " + wanted.protocol() + " on " + wanted.voterIds()
                        + ": " + (done ? "done" : result));
            }
            return done;
        } catch (IOException | NoSuchElementException e) {
            // The node cannot be reached, or is not a member.
            return false;
        }
    }

    StateCheck compareStates() throws IOException {
        return admin(cluster.names().get(0), TIMEOUT).check();
    }

    private AdminClient admin(String node, Duration timeout) {
        Dialer dialer = ServiceLoader.load(Dialer.class).findFirst().orElseThrow();
        return new AdminClient(dialer, cluster.host(node).address(), timeout);
    }
}
