package io.quorate.cli;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.change.DryRun;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.internal.data.AdminHint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code reconfigure}. Missing options keep the current values. */
final class ReconfigureOptions {
    @Option(
            names = "--add",
            paramLabel = "NODES",
            split = ",",
            description = "Learners or waiting nodes that become voters, beside the current ones.")
    private List<String> added;

    @Option(names = "--remove", paramLabel = "NODES", split = ",", description = "Voters that leave the cluster.")
    private List<String> removed;

    @Option(
            names = "--voters",
            paramLabel = "NODES",
            split = ",",
            description = "All future voters, for instance n1,n2,n4.")
    private List<String> voters;

    @Option(
            names = "--learners",
            paramLabel = "NODES",
            split = ",",
            description = "All future learners; \"\" for none. Default: the current learners without the new voters.")
    private List<String> learners;

    @Option(
            names = "--replace",
            paramLabel = "NODES",
            split = ",",
            description = "Members that lost their directory and wait to join with an empty one, under the same name.")
    private List<String> replaced = List.of();

    @Option(names = "--retain", description = "Makes removed voters learners instead.")
    private boolean retain;

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            description = "Switches the running cluster to another protocol.")
    private String protocol;

    @Option(
            names = "--leader",
            paramLabel = "NODE",
            description = "The first leader, if the change starts a new epoch.")
    private String leader;

    @Option(
            names = "--require-learners",
            description = "Refuses new voters that are not members yet, instead of making them learners first.")
    private boolean requireLearners;

    /** Refuses a command that names no change, or contradicts itself. */
    void check() {
        UsageException.check(
                isRelative() || voters != null || learners != null || !replaced.isEmpty() || protocol != null,
                "name what to change: --add, --remove, --voters, --learners, --replace or --protocol");
        UsageException.check(!isRelative() || voters == null, "--voters cannot be combined with --add or --remove");
        UsageException.check(added == null || !ids(added).isEmpty(), "--add needs at least one node");
        UsageException.check(removed == null || !ids(removed).isEmpty(), "--remove needs at least one node");
        for (NodeId node : ids(added)) {
            UsageException.check(
                    !ids(removed).contains(node),
                    node + " is in both --add and --remove. If it has lost its directory, use --replace " + node);
        }
    }

    /** Accepts the spellings of a configuration file, such as RAFT. A protocol that only the nodes have keeps its name. */
    void spellProtocol(ReplicaBuilder builder) {
        protocol = protocol == null ? null : builder.protocolName(protocol);
    }

    boolean isRelative() {
        return added != null || removed != null;
    }

    /**
     * Returns the new configuration. Throws IllegalArgumentException with a sentence if the change is impossible.
     *
     * @param current the current configuration
     * @param address the address of the connected node, for commands in the sentence
     */
    Configuration from(Configuration current, String address) {
        Configuration next = withNewVoters(current).retaining(retain);
        if (learners != null) {
            checkVotes(next, address);
            next = next.withLearners(futureLearners(current));
        }
        if (protocol != null) {
            next = next.withProtocol(protocol);
        }
        // Another protocol may support only majorities.
        if (next.voters().size() == current.voters().size() && next.protocol().equals(current.protocol())) {
            next = next.withQuorums(current.quorums());
        }
        if (leader != null) {
            if (!next.voterIds().contains(AdminCommand.node(leader))) {
                throw new IllegalArgumentException(leader
                        + " cannot be the first leader, because it is not one of the new voters " + next.voterIds());
            }
            next = next.withLeader(leader);
        }
        next = known(current, next);
        for (String name : names(replaced)) {
            next = next.withReplaced(name);
        }
        checkNewcomers(next);
        // --retain and --leader only say how to make a change, so they do not turn a repeated command into one.
        boolean isDone =
                next.retaining(current.retain()).withLeader(current.leader()).equals(current);
        return isRelative() && isDone ? current : next;
    }

    private Configuration withNewVoters(Configuration current) {
        if (voters != null) {
            return current.withVoters(names(voters));
        }
        return isRelative() ? current.withVoters(changedVoters(current)) : current;
    }

    private String[] changedVoters(Configuration current) {
        Set<NodeId> all = new TreeSet<>(current.voterIds());
        all.addAll(ids(added));
        all.removeAll(ids(removed));
        if (all.isEmpty()) {
            throw new IllegalArgumentException("no voter would remain without " + current.voterIds()
                    + "; keep one of them, or name their successors with --add");
        }
        return all.stream().map(NodeId::text).toArray(String[]::new);
    }

    /** Includes the voters that an earlier run of the same command has retained. */
    private String[] futureLearners(Configuration current) {
        Stream<String> retained = current.learners().stream()
                .map(Member::id)
                .filter(node ->
                        retain && ids(removed).contains(node) && !ids(learners).contains(node))
                .map(NodeId::text);
        return Stream.concat(Stream.of(names(learners)), retained).toArray(String[]::new);
    }

    /** Returns the effects that the operator may not expect. */
    List<String> notes(Configuration current, Configuration next) {
        List<String> notes = new ArrayList<>();
        for (NodeId node : ids(added)) {
            if (current.voterIds().contains(node)) {
                notes.add("--add " + node + " has no effect: " + node
                        + " is already a voter; if it has lost its directory, use --replace");
            }
        }
        for (NodeId node : ids(removed)) {
            if (!current.isVoter(node)) {
                notes.add("--remove " + node + " has no effect: " + node
                        + (current.member(node).isPresent()
                                ? " is a learner; use remove-learner to remove it"
                                : " is not a voter"));
            }
        }
        DryRun.quorumChange(current, next).ifPresent(notes::add);
        if (DryRun.isFlexible(next) && ids(replaced).stream().anyMatch(current::isVoter)) {
            notes.add("the quorums are majorities until the second change is done, and stay so if it fails");
        }
        return notes;
    }

    private static List<NodeId> ids(List<String> given) {
        return given == null
                ? List.of()
                : Stream.of(names(given)).distinct().map(NodeId::of).toList();
    }

    private static String[] names(List<String> given) {
        return TypedList.items(given).stream()
                .map(name -> AdminCommand.node(name).text())
                .toArray(String[]::new);
    }

    /** Lets a voter lose its vote only if the operator names the remaining voters. */
    private void checkVotes(Configuration next, String address) {
        List<NodeId> others = new ArrayList<>(next.voterIds());
        for (String learner : names(learners)) {
            others.remove(NodeId.of(learner));
        }
        if (voters == null && others.size() < next.voterIds().size()) {
            throw new IllegalArgumentException("voters cannot be learners at the same time. To make them learners: "
                    + AdminHint.demote(address, others));
        }
    }

    /** Keeps the incarnation and address of members that are named again in another part. */
    private static Configuration known(Configuration current, Configuration wanted) {
        Configuration next = wanted;
        for (Member member : wanted.members()) {
            Optional<Member> before = current.member(member.id());
            if (!member.isKnown() && before.isPresent()) {
                next = next.withMember(before.get());
            }
        }
        return next;
    }

    private void checkNewcomers(Configuration next) {
        List<NodeId> newcomers = next.voters().stream()
                .filter(voter -> !voter.isKnown())
                .map(Member::id)
                .toList();
        if (requireLearners && !newcomers.isEmpty()) {
            throw new IllegalArgumentException(
                    "new voters must be learners that have caught up, but these are not members yet: " + newcomers
                            + "; use add-learner for each of them first");
        }
    }
}
