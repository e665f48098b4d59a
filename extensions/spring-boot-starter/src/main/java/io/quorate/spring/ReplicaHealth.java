package io.quorate.spring;

import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The health of all replicas and remote clients at one moment, without the types that differ between the versions of
 * Spring Boot.
 *
 * @param statuses the statuses of the replicas, by the names of the beans
 * @param remote the health of the remote clients, by the names of the beans
 * @param clientsAreAlive false if an open remote client finds only a cluster that it must not use
 */
record ReplicaHealth(Map<String, ReplicaStatus> statuses, Map<String, Health> remote, boolean clientsAreAlive) {
    /** Asks each replica. A listener would not do, because a stalled replica calls none. */
    static ReplicaHealth of(Map<String, Client<?>> clients) {
        Map<String, ReplicaStatus> statuses = new TreeMap<>();
        Map<String, Health> remote = new TreeMap<>();
        clients.forEach((name, client) -> {
            if (client instanceof Replica<?> replica) {
                statuses.put(name, replica.status());
            } else {
                remote.put(name, client.health());
            }
        });
        boolean areAlive = remote.keySet().stream()
                .allMatch(
                        name -> clients.get(name).isAlive() || remote.get(name).state() == Health.State.CLOSED);
        return new ReplicaHealth(statuses, remote, areAlive);
    }

    /** A remote client without a node is alive: it reconnects by itself, and a restart cannot bring back its cluster. */
    boolean isAlive() {
        return clientsAreAlive && statuses.values().stream().allMatch(ReplicaStatus::isAlive);
    }

    boolean isReady() {
        return statuses.values().stream().allMatch(ReplicaStatus::canServe)
                && remote.values().stream().allMatch(health -> health.state().canServe());
    }

    /** Returns the code of the actuator's status. */
    String code() {
        if (!isAlive()) {
            return "DOWN";
        }
        return isReady() ? "UP" : "OUT_OF_SERVICE";
    }

    Map<String, Object> details() {
        Map<String, Object> details = new TreeMap<>();
        statuses.forEach((name, status) -> details.put(name, details(status)));
        remote.forEach((name, health) -> details.put(name, details(health)));
        return details;
    }

    /** Leaves out the reason, which can quote application data, because the endpoint may need no authentication. */
    private static Map<String, Object> details(ReplicaStatus status) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("node", status.node().text());
        details.put("state", word(status.health().state()));
        details.put("role", word(status.role()));
        status.leader().ifPresent(leader -> details.put("leader", leader.text()));
        return details;
    }

    /** Keeps a remote client's reason, because nodes tell their clients nothing that quotes application data. */
    private static Map<String, Object> details(Health health) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("state", word(health.state()));
        if (!health.detail().isEmpty()) {
            details.put("reason", health.detail());
        }
        return details;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
