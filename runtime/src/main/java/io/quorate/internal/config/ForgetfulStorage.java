package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.Problem;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.data.InitialCluster;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Plugin.Role;
import java.util.List;
import java.util.Map;

/**
 * The rules for the settings of a node whose storage {@linkplain Plugin#forgetsAtRestart forgets at a restart}.
 *
 * @param name the name of the storage
 * @param problems receives the problems
 */
record ForgetfulStorage(String name, Problems problems) {
    private static final String KEY = Plugins.key(Role.STORAGE);

    /** The log must fit into the heap. These sizes depend on each other, so they apply only together. */
    private static final Map<String, String> SHORT_LOG = Map.of(
            "quorate.snapshots.bytes", "16MiB",
            "quorate.snapshots.margin-bytes", "8MiB",
            "quorate.snapshots.max-log-bytes", "64MiB");

    /** No member returns from a restart, so the autopilot need not wait for that. */
    private static final Map<String, String> SHORT_WAIT = Map.of("quorate.autopilot.replace-after", "5s");

    /** Replaces the defaults that assume a disk. */
    Config withDefaults(Config settings, ReferenceSettings reference) {
        Config all = settings;
        for (Map<String, String> group : List.of(SHORT_LOG, SHORT_WAIT)) {
            if (group.keySet().stream().noneMatch(key -> problems.isSetByUser(key) || reference.overrides(key))) {
                all = ConfigFactory.parseMap(group, "the defaults of storage " + name)
                        .withFallback(all);
            }
        }
        return all;
    }

    /** Checks the section {@code quorate}. */
    void check(Config config, InitialCluster plan) {
        if (config.hasPath(ReplicaSection.STATE)) {
            refuseDatabase();
        }
        if (plan.members().size() == 1
                && config.hasPath(MembershipSection.VOTERS)
                && !config.hasPath(MembershipSection.JOIN)) {
            problems.add(
                    ReferenceSettings.ROOT + ".members",
                    "with storage " + name + ", the only first member could form a second cluster"
                            + " at each restart; list three members, or add join with the addresses of the other nodes");
        }
    }

    void refuseDatabase() {
        problems.add(
                KEY,
                name + " loses the log at a restart, but a state in a database (" + ReplicaSection.STATE
                        + ") cannot continue without its log; write storage = file");
    }

    void refuseStoppedNode() {
        problems.add(
                KEY,
                name + " keeps nothing while the node is stopped, so there is nothing to inspect, recover or"
                        + " restore into. Restore a backup with storage = file. " + AdminHint.START_ANEW);
    }

    Problem warning(boolean hasAutopilot) {
        return problems.problem(
                KEY,
                name + " keeps nothing over a restart, so the loss of a majority of the voters loses"
                        + " everything; for data that must stay, write storage = file"
                        + (hasAutopilot
                                ? ""
                                : ". Without " + MembershipSection.VOTERS
                                        + ", an operator must replace each node that restarts"));
    }
}
