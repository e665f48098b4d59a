package io.quorate.system.sim.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the voters that the autopilot chooses, by what {@link HalfAliveNodes} knows about the faults. */
final class ToleranceOracle {
    /** A step may still count on a node whose fault is younger. */
    static final long NOTICED_MILLIS = 4_000;

    private final HalfAliveNodes nodes;
    private List<Member> voters;
    private int maxVoters;
    /** The number of votes that wiped nodes need not get back while enough voters are left. */
    private int excused;

    ToleranceOracle(HalfAliveNodes nodes) {
        this.nodes = nodes;
        voters = nodes.fleet.latest().voters();
        maxVoters = voters.size();
    }

    /** Notes that the replacement of some wiped nodes may be interrupted. */
    void excuse(int votes) {
        excused += votes;
    }

    private long now() {
        return nodes.fleet.cluster.nowMillis();
    }

    private List<Member> usable(List<Member> members, long millis) {
        return members.stream().filter(one -> nodes.wasUsable(one, millis)).toList();
    }

    /** Returns the number of voters that may fail; negative without a quorum. */
    int ofNodes(List<Member> some, long millis) {
        return usable(some, millis).size() - (some.size() / 2 + 1);
    }

    /** Returns the number of zones that may fail, whichever they are, without the loss of the quorum. */
    private int ofZones(List<Member> some, long millis) {
        List<Member> voting = some.stream()
                .filter(one -> nodes.wasUsable(one, millis) || nodes.stillVotes(one))
                .toList();
        long spare = voting.size() - (some.size() / 2 + 1);
        int zones = 0;
        for (long size : zoneSizes(voting)) {
            spare -= size;
            zones += spare >= 0 ? 1 : 0;
        }
        return zones;
    }

    /** Returns the numbers of members in each zone, the largest first. */
    private List<Long> zoneSizes(List<Member> some) {
        return some.stream()
                .collect(Collectors.groupingBy(nodes::zone, TreeMap::new, Collectors.counting()))
                .values()
                .stream()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Returns what is wrong with a configuration that has just been decided. */
    Optional<String> faultOfStep(Configuration next) {
        if (next.isJoint()) {
            return Optional.empty();
        }
        Optional<String> fault = faultOfNumber(voters, next.voters()).or(() -> faultOfChoice(voters, next.voters()));
        voters = next.voters();
        maxVoters = Math.max(maxVoters, voters.size());
        return fault;
    }

    /** True if a step only gives a wiped node the vote that its old directory has had. */
    private boolean returnsVote(List<Member> before, List<Member> after) {
        return after.size() == before.size() + 1
                && after.size() <= maxVoters
                && without(after, before).stream().allMatch(nodes::isSuccessor);
    }

    private Optional<String> faultOfNumber(List<Member> before, List<Member> after) {
        int growth = after.size() - before.size();
        if (-growth > without(before, after).stream().filter(nodes::isWiped).count()) {
            return Optional.of("a step has reduced the voters");
        } else if (after.size() > Math.max(maxVoters, nodes.wanted)) {
            return Optional.of("a step has made more voters than the setting");
        } else if (growth > 0 && after.size() % 2 == 0 && !returnsVote(before, after)) {
            return Optional.of("a step has made an even number of voters, which needs a larger quorum for nothing");
        }
        return Optional.empty();
    }

    private Optional<String> faultOfChoice(List<Member> before, List<Member> after) {
        List<Long> harmless = momentsOfStep()
                .filter(then -> ofNodes(after, then) >= ofNodes(before, then))
                .toList();
        if (harmless.isEmpty()) {
            return Optional.of("a step has lowered the tolerance of nodes");
        } else if (!returnsVote(before, after)
                && harmless.stream().allMatch(then -> ofZones(after, then) < ofZones(before, then))) {
            return Optional.of("a step has lowered the tolerance of zones");
        } else if (!usable(without(before, after), now()).isEmpty() && !isBetterPlaced(after, before)) {
            return Optional.of("a good voter has lost its vote");
        }
        return Optional.empty();
    }

    /** Returns a time for each state of the faults that a step which is decided now may have assumed. */
    private Stream<Long> momentsOfStep() {
        long first = now() - NOTICED_MILLIS;
        return Stream.concat(Stream.of(first), nodes.timesOfFaults().stream().filter(time -> time > first));
    }

    private boolean isBetterPlaced(List<Member> after, List<Member> before) {
        return crowding(after) < crowding(before)
                || (crowding(after) == crowding(before) && priorities(after) > priorities(before));
    }

    private long crowding(List<Member> some) {
        return zoneSizes(some).stream().mapToLong(size -> size * size).sum();
    }

    private int priorities(List<Member> some) {
        return some.stream().mapToInt(nodes::priority).sum();
    }

    /** Returns what keeps the present configuration from being the best that the usable nodes allow. */
    Optional<String> shortfall() {
        Configuration present = nodes.fleet.latest();
        List<SimNode> outside = new ArrayList<>(nodes.usable());
        outside.removeAll(nodes.usable(present.members()));
        List<Member> standbys = usable(present.learners(), now());
        if (present.isJoint()) {
            return Optional.of("the configuration stays joint");
        } else if (!outside.isEmpty()) {
            return Optional.of("the usable nodes at " + SimMachines.places(outside) + " are no members there");
        } else if (canReplace(standbys)) {
            return Optional.of("a voter of no use keeps its vote beside a usable standby");
        } else if (voters.size() < maxVoters - excused) {
            return Optional.of("a wiped node has not got its vote back");
        } else if (voters.size() < nodes.wanted && canGrow(standbys)) {
            return Optional.of("the voters stay fewer than the setting and the standbys allow");
        } else if (canSpread(standbys)) {
            return Optional.of("one exchange would raise the tolerance of zones");
        }
        return Optional.of("a usable voter does not serve")
                .filter(text -> !nodes.usable(voters).stream().allMatch(Fleet::serves));
    }

    /** A voter that is of no use stays only if it still votes, and each successor would cost a zone. */
    private boolean canReplace(List<Member> standbys) {
        return without(voters, usable(voters, now())).stream()
                .flatMap(voter -> standbys.stream().map(standby -> with(without(voters, List.of(voter)), standby)))
                .anyMatch(exchanged -> ofZones(exchanged, now()) >= ofZones(voters, now()));
    }

    private boolean canGrow(List<Member> standbys) {
        return voters.size() % 2 == 0
                ? !standbys.isEmpty()
                : standbys.stream()
                        .flatMap(one ->
                                without(standbys, List.of(one)).stream().map(other -> with(with(voters, one), other)))
                        .anyMatch(grown -> ofZones(grown, now()) >= ofZones(voters, now()));
    }

    private boolean canSpread(List<Member> standbys) {
        return standbys.stream()
                .flatMap(standby -> voters.stream().map(voter -> with(without(voters, List.of(voter)), standby)))
                .anyMatch(exchanged -> ofZones(exchanged, now()) > ofZones(voters, now()));
    }

    private static List<Member> with(List<Member> some, Member more) {
        return Stream.concat(some.stream(), Stream.of(more)).toList();
    }

    private static List<Member> without(List<Member> some, List<Member> less) {
        return some.stream().filter(one -> !less.contains(one)).toList();
    }
}
