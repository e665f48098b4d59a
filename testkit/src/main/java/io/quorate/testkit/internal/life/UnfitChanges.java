package io.quorate.testkit.internal.life;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.Quorums;
import io.quorate.api.Replica;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.SimNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Chooses a membership change of a {@link Life} and the nodes that will be unfit for it, and starts its new machines. */
final class UnfitChanges {
    private static final int MAX_VOTERS = 5;
    private static final int MAX_NEWCOMERS = 3;

    /**
     * A change that can be repeated after a refusal.
     *
     * @param way the kind of change, without names
     * @param unfit some of the newcomers; without newcomers, voters that the cluster can spare now
     * @param areLearners true if the newcomers become learners before the request
     */
    record Request(
            String way,
            List<SimNode> newcomers,
            List<SimNode> unfit,
            boolean areLearners,
            Function<Replica<?>, Change> call) {}

    private final Life life;
    private final MemberChanges members;
    private final Randomness random;
    private final Configuration now;
    private final List<SimNode> voters;

    UnfitChanges(Life life, MemberChanges members) {
        this.life = life;
        this.members = members;
        this.random = life.choices;
        this.now = life.latest();
        this.voters = life.machines.present(now.voters());
    }

    /** Returns any change; a cluster can always replace all its voters. */
    Request any() {
        Optional<Request> request = switch ((int) random.below(12)) {
            case 0 -> Optional.of(exchange("one voter replaced", 1));
            case 1 -> Optional.of(exchange("most voters replaced", voters.size() / 2 + 1));
            case 2 -> grow();
            case 3 -> replaceUnderItsName();
            case 4 -> Optional.of(promote());
            case 5 -> Optional.of(addLearner());
            case 6, 7 -> shrink();
            case 8 -> needAllVoters();
            case 9 -> otherProtocol().flatMap(this::switchTo);
            default -> Optional.empty();
        };
        return request.orElseGet(() -> exchange("all voters replaced", voters.size()));
    }

    /** Returns a change whose new voters are all unfit. In most, no old voter stays. */
    Request withSeveralNewVoters() {
        List<SimNode> kept = random.some(voters, random.chance(0.3) ? 1 : 0);
        List<SimNode> added = members.startNew(now, random, (int) random.between(2, MAX_VOTERS - kept.size()));
        String[] names = names(kept, added);
        return new Request(
                "several new voters",
                added,
                added,
                random.chance(0.3),
                reconfigure(latest -> latest.withVoters(names)));
    }

    // Changes with new nodes

    private Request exchange(String way, int leaving) {
        List<SimNode> kept = random.some(voters, voters.size() - leaving);
        return withNewVoters(way, kept, Math.min(leaving, MAX_NEWCOMERS), false);
    }

    private Optional<Request> grow() {
        int room = Math.min(MAX_VOTERS - voters.size(), MAX_NEWCOMERS);
        return room > 0
                ? Optional.of(withNewVoters("more voters", voters, (int) random.between(1, room), false))
                : Optional.empty();
    }

    private Request promote() {
        int count = (int) random.between(1, 2);
        List<SimNode> kept = random.some(voters, (int) random.below(Math.min(voters.size(), MAX_NEWCOMERS) + 1));
        return withNewVoters("learners promoted", kept, count, true);
    }

    private Request withNewVoters(String way, List<SimNode> kept, int count, boolean areLearners) {
        List<SimNode> added = members.startNew(now, random, count);
        List<SimNode> unfit = random.chance(0.6) ? added : random.some(added, (int) random.between(1, count));
        String[] names = names(kept, added);
        Optional<String> protocol = otherProtocol().filter(any -> random.chance(0.2));
        return new Request(
                way + protocol.map(any -> ", and another protocol").orElse(""),
                added,
                unfit,
                areLearners,
                reconfigure(latest -> latest.withVoters(names).withProtocol(protocol.orElse(latest.protocol()))));
    }

    /** A refusal leaves the successor a learner, so the second request is a promotion. */
    private Optional<Request> replaceUnderItsName() {
        Optional<SimNode> old = spare(1).stream().findFirst();
        if (old.isEmpty() || voters.size() < now.voters().size()) {
            return Optional.empty();
        }
        String[] names = names(voters, List.of());
        life.machines.lose(old.get());
        life.majority.allServe();
        SimNode next = members.startSuccessor(now, random, old.get().id);
        return Optional.of(new Request(
                "a voter replaced under its name",
                List.of(next),
                List.of(next),
                false,
                reconfigure(latest -> SimMachines.isIn(latest, next)
                        ? latest.withVoters(names)
                        : latest.withReplaced(next.id.text()))));
    }

    private Request addLearner() {
        List<SimNode> added = members.startNew(now, random, 1);
        return new Request("a learner awaited", added, added, false, node -> node.addLearner(added.get(0).id, true));
    }

    // Changes beside voters that lag

    /** The fit voters that remain are no quorum. */
    private Optional<Request> shrink() {
        List<SimNode> lagging = spare(2);
        List<SimNode> others =
                voters.stream().filter(voter -> !lagging.contains(voter)).toList();
        String[] names = names(lagging, random.some(others, random.chance(0.8) ? 1 : 0));
        return beside(lagging, "fewer voters", latest -> latest.withVoters(names));
    }

    private Optional<Request> needAllVoters() {
        Quorums all = new Quorums(1, now.voters().size());
        boolean isPossible = voters.size() == now.voters().size()
                && life.cluster
                        .world
                        .protocols
                        .get(now.protocol())
                        .problems(now.withQuorums(all))
                        .isEmpty();
        return isPossible ? beside(spare(2), "other quorums", latest -> latest.withQuorums(all)) : shrink();
    }

    private Optional<Request> switchTo(String protocol) {
        Quorums majority = Quorums.majority(now.voters().size());
        return beside(
                spare(2),
                "another protocol",
                latest -> latest.withProtocol(protocol).withQuorums(majority));
    }

    private Optional<Request> beside(List<SimNode> lagging, String way, UnaryOperator<Configuration> next) {
        return lagging.isEmpty()
                ? Optional.empty()
                : Optional.of(new Request(way, List.of(), lagging, false, reconfigure(next)));
    }

    /** Returns as many voters as a quorum can do without, up to a limit. */
    private List<SimNode> spare(int max) {
        int needed = Math.max(now.quorums().prepare(), now.quorums().accept());
        return random.some(voters, Math.max(0, Math.min(max, voters.size() - needed)));
    }

    private Optional<String> otherProtocol() {
        return life.cluster.world.protocols.keySet().stream()
                .filter(name -> !name.equals(now.protocol()))
                .findFirst();
    }

    private Function<Replica<?>, Change> reconfigure(UnaryOperator<Configuration> next) {
        return node -> node.reconfigure(next.apply(life.latest()).retaining(false));
    }

    private static String[] names(List<SimNode> some, List<SimNode> others) {
        return Stream.concat(some.stream(), others.stream())
                .map(machine -> machine.id.text())
                .toArray(String[]::new);
    }
}
