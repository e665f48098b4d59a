package io.quorate.testkit.internal.oracle;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Status;
import io.quorate.spi.support.Invariant;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the configuration that a core uses. The log on disk must contain it as the newest configuration, or as the
 * newest decided one, depending on the protocol. Each candidate must be a voter in it.
 *
 * @param atOnce true for protocols that use a configuration as soon as it is in the log
 */
public record ActingOracle(Predicate<String> atOnce) {
    /** Checks a core at the end of a turn, when its disk has all writes. */
    void acts(NodeId node, Status status, ObservedDisk disk) {
        Configuration acts = status.configuration();
        boolean now = atOnce.test(acts.protocol());
        Configuration found = disk.inForce(now ? status.last() : status.decided());
        Invariant.check(acts.equals(found), () -> node + " uses " + acts + ", but its log has " + found);
        if (status.role() == Role.CANDIDATE) {
            UUID me = disk.incarnation().orElseThrow();
            boolean undecided = now && acts.id() > status.decided();
            Invariant.check(
                    isVoter(me, acts) || (undecided && isVoter(me, disk.inForce(acts.id() - 1))),
                    () -> node + " is a candidate, but no voter in " + acts);
        }
    }

    private static boolean isVoter(UUID incarnation, Configuration configuration) {
        return Stream.concat(configuration.voters().stream(), configuration.leaving().stream())
                .anyMatch(voter -> voter.incarnation().equals(incarnation));
    }
}
