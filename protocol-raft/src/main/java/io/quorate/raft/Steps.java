package io.quorate.raft;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.Quorums;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The steps from one configuration to another. Each step is one entry of the log. A change of the voters needs a joint
 * configuration in between, so that consecutive configurations share a set of voters.
 */
final class Steps {
    private Steps() {}

    /**
     * Returns the next configuration on the way to the wanted one.
     *
     * @param now the newest configuration
     * @param requested the wanted configuration
     * @return the content of the next entry, except for its id; empty if the change is impossible within an epoch
     */
    static Optional<Configuration> next(Configuration now, Configuration requested) {
        if (!possible(now, requested)) {
            return Optional.empty();
        }
        if (same(now.voters(), requested.voters()) && same(now.leaving(), requested.leaving())) {
            return Optional.of(requested);
        }
        if (requested.isJoint()) {
            return Optional.empty();
        }
        boolean ends =
                now.isJoint() && (same(now.voters(), requested.voters()) || same(now.leaving(), requested.voters()));
        return ends ? Optional.of(single(now, requested)) : joint(now, requested);
    }

    /** Returns the configuration after a joint one. It has the new voters only. */
    static Configuration leave(Configuration joint) {
        return single(joint, joint.joint(List.of()));
    }

    /** True if the quorums are majorities. Raft elects and decides with the same quorum. */
    static boolean byMajority(Configuration configuration) {
        return configuration
                .quorums()
                .equals(Quorums.majority(configuration.voters().size()));
    }

    /**
     * Checks the members. Their incarnations and addresses must be known and distinct. A voter may not return as
     * another incarnation in one step.
     */
    private static boolean possible(Configuration now, Configuration requested) {
        return requested.epoch() == now.epoch()
                && requested.protocol().equals(now.protocol())
                && byMajority(requested)
                && distinct(requested.members())
                && voters(now)
                        .allMatch(voter -> requested.members().stream()
                                .filter(member -> member.id().equals(voter.id()))
                                .allMatch(member -> member.incarnation().equals(voter.incarnation())));
    }

    private static boolean distinct(List<Member> members) {
        return members.stream().allMatch(Member::isKnown)
                && members.stream().map(Member::incarnation).distinct().count() == members.size()
                && members.stream().map(Member::address).distinct().count() == members.size();
    }

    private static Stream<Member> voters(Configuration configuration) {
        return Stream.concat(configuration.voters().stream(), configuration.leaving().stream());
    }

    /** Returns a configuration with one set of voters. Removed voters become learners if {@code retain} is set. */
    private static Configuration single(Configuration now, Configuration requested) {
        return with(requested, List.of(), requested.learners(), gone(voters(now), requested.voters()));
    }

    /**
     * Returns the joint configuration of the newer set of voters and the wanted one. A voter that shall become a
     * learner is not in the list of learners yet. Instead, {@code retain} is set, which applies to all removed voters.
     */
    private static Optional<Configuration> joint(Configuration now, Configuration requested) {
        List<Member> leavers = gone(now.voters().stream(), requested.voters());
        List<Member> learners = new ArrayList<>(requested.learners());
        learners.removeIf(learner -> has(leavers, learner));
        int kept = requested.learners().size() - learners.size();
        if (kept != 0 && kept != leavers.size()) {
            return Optional.empty();
        }
        List<Member> gone =
                gone(now.leaving().stream().filter(member -> !has(now.voters(), member)), requested.voters());
        Configuration joint = with(requested, now.voters(), learners, gone);
        return Optional.of(joint.retaining(requested.retain() || kept > 0));
    }

    private static List<Member> gone(Stream<Member> before, List<Member> after) {
        return before.filter(member -> !has(after, member)).toList();
    }

    private static Configuration with(
            Configuration requested, List<Member> leaving, List<Member> learners, List<Member> gone) {
        TreeSet<Member> all = new TreeSet<>(learners);
        if (requested.retain()) {
            all.addAll(gone);
        }
        return requested
                .withMembers(requested.voters(), List.copyOf(all), requested.quorums())
                .joint(leaving);
    }

    private static boolean has(List<Member> members, Member wanted) {
        return members.stream().anyMatch(member -> member.id().equals(wanted.id()));
    }

    /** Compares members without their addresses. */
    private static boolean same(List<Member> some, List<Member> others) {
        return some.size() == others.size()
                && some.stream()
                        .allMatch(member -> others.stream()
                                .anyMatch(other -> other.id().equals(member.id())
                                        && other.incarnation().equals(member.incarnation())));
    }
}
