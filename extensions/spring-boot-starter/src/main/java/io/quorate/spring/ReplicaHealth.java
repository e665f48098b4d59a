package io.quorate.spring;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The health of all replicas at one moment, without the types that differ between the versions of Spring Boot.
 *
 * @param statuses the statuses by the names of the beans
 */
record ReplicaHealth(Map<String, ReplicaStatus> statuses) {
    /** Asks each replica. A listener would not do, because a stalled replica calls none. */
    static ReplicaHealth of(Map<String, Replica<?>> replicas) {
        Map<String, ReplicaStatus> statuses = new TreeMap<>();
        replicas.forEach((name, replica) -> statuses.put(name, replica.status()));
        return new ReplicaHealth(statuses);
    }

    boolean isAlive() {
        return statuses.values().stream().allMatch(ReplicaStatus::isAlive);
    }

    boolean isReady() {
        return statuses.values().stream().allMatch(ReplicaStatus::canServe);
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
        return details;
    }

    private static Map<String, Object> details(ReplicaStatus status) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("node", status.node().text());
        details.put("state", word(status.health().state()));
        if (!status.health().detail().isEmpty()) {
            details.put("reason", status.health().detail());
        }
        details.put("role", word(status.role()));
        status.leader().ifPresent(leader -> details.put("leader", leader.text()));
        return details;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
