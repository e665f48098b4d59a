package io.quorate.internal.change;

import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.change.ChangePlanner.Planned;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.wire.RuntimeMessage.Standing;
import io.quorate.spi.Admission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Changes the configuration in steps: plans the change, adds new nodes as learners, waits until they can serve,
 * proposes the configuration, and waits until it is in force. Each step begins with the result of the previous one. So
 * the task notices changes by other operators, and never overwrites them.
 *
 * <p>The steps: {@link #plan}, {@link #verify}, {@link #catchUp}, {@link #waitFor}, {@link #propose}, {@link #bringIntoForce}, after a
 * stop-sign {@link #waitUntilOpen}, and {@link #finish}.
 */
final class ReconfigureTask implements ChangeTask {
    private final ChangeContext replica;
    private final LongSupplier numbers;
    private final PendingChange change;
    private final ChangeRequest request;
    private Stage stage = this::plan;
    private Optional<ConfigurationProposal> proposal = Optional.empty();
    /** The request to return to the old voters, after a cancellation. */
    private Optional<ConfigurationProposal> reversal = Optional.empty();
    /** The check that the proposal must pass again before each request, because a member can fail meanwhile. */
    private Optional<ServiceCheck> service = Optional.empty();
    /** The change that removed members, so that other nodes can replace them in a second one. */
    private Optional<Planned> removal = Optional.empty();

    /** The configuration at the end of the last step. The next step begins with it, or the change is refused. */
    private Configuration reached;

    private int waited;

    /** The continuation after a step. */
    private interface Next {
        void go() throws ChangeRefusedException;
    }

    /** The current step. Checks at each tick if it is complete. */
    private interface Stage {
        void tick() throws ChangeRefusedException;
    }

    ReconfigureTask(ChangeContext replica, LongSupplier numbers, PendingChange change, ChangeRequest request) {
        this.replica = replica;
        this.numbers = numbers;
        this.change = change;
        this.request = request;
        this.reached = replica.newest();
    }

    @Override
    public void tick() {
        try {
            Stage before;
            do {
                before = stage;
                stage.tick();
            } while (change.isOpen() && before != stage);
        } catch (ChangeRefusedException e) {
            change.end(new Result.Refused(
                    removal.map(first -> halfDone(first, e.getMessage())).orElse(e.getMessage()), e.isForNow()));
        }
    }

    /** A successor that is a learner already cannot replace anything, so the first command would not work again. */
    private String halfDone(Planned first, String reason) {
        String missing = first.wanted().voterIds().stream()
                .filter(voter -> !reached.isVoter(voter))
                .map(NodeId::text)
                .collect(Collectors.joining(","));
        String address = AdminHint.address(reached, replica.self());
        return ChangePlanner.ids(first.replaced()) + " removed; " + reason
                + (missing.isEmpty()
                        ? ""
                        : ". But do not repeat the replacement: complete it with "
                                + AdminHint.at(address, "reconfigure --add " + missing));
    }

    @Override
    public void answered(long number, Admission admission) {
        proposal.ifPresent(one -> one.answered(number, admission));
        reversal.ifPresent(one -> one.answered(number, admission));
    }

    /** The first stage. Begins again after members are removed that other nodes replace. */
    private void plan() throws ChangeRefusedException {
        if (removal.isPresent()) {
            checkThatNothingCameFirst();
        }
        reached = replica.newest();
        ChangePlanner planner = new ChangePlanner(replica);
        Configuration wanted = removal.isPresent() ? removal.get().second(reached) : planner.requested(request);
        if (wanted.equals(reached) && reached.member(replica.self()).isPresent()) {
            stage = this::waitUntilInForce;
            return;
        }
        try {
            verify(planner.plan(wanted));
        } catch (ChangeRefusedException e) {
            if (waited++ >= e.patience() || change.isCancelled()) {
                throw e;
            }
            change.at(Step.PLANNING, "waits a moment: " + e.getMessage());
        }
    }

    /**
     * Waits for the newest configuration, which is already the requested one. An operator may have repeated a command:
     * then the first one may still be under way, and its entry can disappear from the log. This replica may also have
     * missed a later change, so the leader must append the configuration again.
     */
    private void waitUntilInForce() throws ChangeRefusedException {
        Configuration newest = replica.newest();
        if (!newest.equals(reached) || change.isCancelled()) {
            change.end(new Result.Unknown("configuration " + reached.id() + " was not in force yet; the newest one is "
                    + newest.id() + ": check in the status if it includes this change"));
        } else if (ConfigurationProposal.isInForce(replica, reached)) {
            bringIntoForce(reached, Step.PLANNING, () -> waitUntilOpen(reached, this::finish));
        } else {
            change.at(Step.PLANNING, "waits until configuration " + reached.id() + " is in force");
        }
    }

    /** Checks the new addresses, and then continues. */
    private void verify(Planned planned) {
        AddressCheck verifying = new AddressCheck(replica, reached, planned.wanted());
        stage = () -> {
            if (change.isCancelled()) {
                throw new ChangeRefusedException("cancelled before the change was in the log");
            }
            if (verifying.tick()) {
                catchUp(planned);
            } else {
                change.at(Step.PLANNING, verifying.waitsFor());
            }
        };
    }

    /** Lets new voters catch up as learners, and then proposes the configuration. */
    private void catchUp(Planned planned) throws ChangeRefusedException {
        Next then = () -> waitFor(planned.catchingUp(), planned.deciding(reached), () -> propose(planned));
        if (planned.newcomers().isEmpty()) {
            then.go();
        } else {
            List<Member> learners = new ArrayList<>(reached.learners());
            learners.addAll(planned.newcomers());
            bringIntoForce(ConfigurationProposal.withLearners(reached, learners), Step.CATCHING_UP, then);
        }
    }

    /** Waits until some learners have caught up, and the members pass a {@link ServiceCheck}. */
    private void waitFor(List<Member> learners, Optional<Configuration> deciding, Next next) {
        LearnerCatchUp catching = new LearnerCatchUp(replica, learners);
        ServiceCheck check = new ServiceCheck(replica, learners, deciding);
        stage = () -> {
            if (change.isCancelled()) {
                throw new ChangeRefusedException(
                        learners.isEmpty()
                                ? "cancelled before the change was in the log"
                                : "cancelled; " + ChangePlanner.ids(learners)
                                        + " continue to catch up as learners, unless they are removed");
            }
            if (deciding.isPresent() && learners.isEmpty()) {
                checkThatNothingCameFirst();
            }
            boolean hasCaughtUp = catching.tick();
            boolean canServe = check.tick();
            if (!hasCaughtUp) {
                change.at(Step.CATCHING_UP, catching.waitsFor());
            } else if (canServe) {
                service = Optional.of(check);
                next.go();
            } else {
                change.at(Step.CATCHING_UP, check.waitsFor());
            }
        };
    }

    /** Plans the second change, after the first one has removed the old members. */
    private void planSecond(Planned first) {
        removal = Optional.of(first);
        stage = () -> {
            change.at(Step.PLANNING, "waits for epoch " + reached.epoch() + " to begin here");
            if (replica.epoch() >= reached.epoch()) {
                stage = this::plan;
            }
        };
    }

    /** Ends the change. If the client waits for a new learner, lets it catch up first. */
    private void finish() {
        Optional<Member> learner = request instanceof ChangeRequest.AddLearner add && add.waitUntilCaughtUp()
                ? reached.member(add.node())
                : Optional.empty();
        if (learner.isPresent()) {
            waitFor(List.of(learner.get()), Optional.empty(), this::done);
        } else {
            done();
        }
    }

    /** Proposes the planned configuration: for the next epoch, after a stop-sign, or within this one. */
    private void propose(Planned planned) throws ChangeRefusedException {
        checkThatNothingCameFirst();
        Next then = planned.replaced().isEmpty() ? this::finish : () -> planSecond(planned);
        Configuration next = planned.next().at(reached.id());
        if (planned.handsOver()) {
            Configuration sealed =
                    led(ConfigurationProposal.settled(reached, next).nextEpoch());
            bringIntoForce(sealed, Step.SEALING, () -> {
                // Listeners see this step even if the voters' reports are already here.
                change.at(Step.OPENING, "the next voters open epoch " + sealed.epoch());
                waitUntilOpen(sealed, then);
            });
        } else {
            // The first leader of the epoch stays. So a node that joins late with a snapshot begins in its round, too.
            Configuration within = next.withLeader(reached.leader().filter(next::isVoter));
            if (within.equals(reached)) {
                throw new ChangeRefusedException(
                        "only the leader differs, but a configuration names only the first leader of an epoch; transfer"
                                + " the leadership instead");
            }
            boolean changesVoters = !reached.voterIds().equals(next.voterIds());
            bringIntoForce(within, changesVoters ? Step.JOINT : Step.PLANNING, then);
        }
    }

    private void checkThatNothingCameFirst() throws ChangeRefusedException {
        if (replica.newest().id() != reached.id()) {
            throw new ChangeRefusedException(
                    "another change came first. See the status, and base the request on the newest configuration");
        }
    }

    /**
     * Names the first leader of the next epoch, unless the change names another one. The current leader continues, so
     * that clients do not wait for an election. If it leaves, a voter that can serve follows it.
     */
    private Configuration led(Configuration sealed) {
        if (sealed.leader().isPresent() && !sealed.leader().equals(reached.leader())) {
            return sealed;
        }
        Optional<NodeId> leader = replica.leader()
                .filter(node -> sealed.voterIds().contains(node))
                .or(() -> sealed.voters().stream()
                        .filter(voter -> reached.isVoter(voter.id()) || serves(voter))
                        .max(Comparator.comparing(this::serves)
                                .thenComparing(voter -> reached.isVoter(voter.id()))
                                .thenComparingLong(this::held)
                                .thenComparing(Member::id))
                        .map(Member::id));
        return leader.map(node -> sealed.withLeader(node.text())).orElse(sealed);
    }

    private boolean serves(Member voter) {
        return service.orElseThrow().serves(voter) && replica.fitness().hasLog(voter);
    }

    private long held(Member voter) {
        return voter.id().equals(replica.self())
                ? replica.decided()
                : replica.peerReports().standing(voter).map(Standing::held).orElse(-1L);
    }

    /** Brings a configuration into force, and then continues. */
    private void bringIntoForce(Configuration next, Step step, Next then) {
        ConfigurationProposal asking = new ConfigurationProposal(replica, numbers, reached, next);
        proposal = Optional.of(asking);
        stage = () -> {
            if (change.isCancelled()) {
                giveUp(asking, next);
            }
            if (asking.isNowhere()
                    && replica.newest().id() == reached.id()
                    && service.isPresent()
                    && !service.get().tick()) {
                change.at(step, service.get().waitsFor());
                return;
            }
            Optional<Result> result = asking.tick();
            if (result.isEmpty()) {
                change.at(step, asking.waitsFor());
            } else if (result.get() instanceof Result.Done done) {
                reached = done.configuration();
                proposal = Optional.empty();
                service = Optional.empty();
                then.go();
            } else if (result.get() instanceof Result.Refused refused) {
                throw new ChangeRefusedException(refused);
            } else {
                change.end(result.get());
            }
        };
    }

    /**
     * Handles a cancellation. Drops a change that is in no log, and asks the leader to revert a joint configuration. The
     * leader usually completes the change first. A failed reversal says nothing about the change, so only its success
     * counts.
     */
    private void giveUp(ConfigurationProposal asking, Configuration next) throws ChangeRefusedException {
        if (asking.isNowhere()) {
            throw new ChangeRefusedException("cancelled before the change was in the log");
        }
        Configuration joint = replica.newest();
        boolean ours = joint.isJoint() && joint.voters().equals(next.voters()) && joint.id() <= replica.decided();
        if (ours && reversal.isEmpty()) {
            Configuration back = joint.withVoters(
                    joint.leaving().stream().map(member -> member.id().text()).toArray(String[]::new));
            reversal = Optional.of(new ConfigurationProposal(replica, numbers, joint, back));
        }
        if (reversal.flatMap(ConfigurationProposal::tick)
                .filter(Result.Done.class::isInstance)
                .isPresent()) {
            throw new ChangeRefusedException("cancelled; the voters are as they were before");
        }
    }

    /** Waits until the next epoch works without the removed members. Only then may the operator stop them. */
    private void waitUntilOpen(Configuration sealed, Next then) {
        stage = () -> {
            Configuration opened = orLater(sealed);
            int needed = Math.max(opened.quorums().prepare(), opened.quorums().accept());
            List<Member> there = opened.voters().stream()
                    .filter(voter -> hasOpened(voter, opened))
                    .toList();
            if (there.size() >= needed) {
                then.go();
            } else {
                change.at(
                        Step.OPENING,
                        "epoch " + opened.epoch() + " is open at " + ChangePlanner.ids(there) + "; " + needed + " of "
                                + opened.voterIds() + " are needed");
            }
        };
    }

    /** Another change may have ended the epoch already. Its voters may then be gone, and those of the present one count. */
    private Configuration orLater(Configuration sealed) {
        Configuration newest = replica.newest();
        return newest.epoch() > sealed.epoch() && newest.epoch() == replica.epoch() ? newest : sealed;
    }

    private boolean hasOpened(Member voter, Configuration opened) {
        boolean isHere = opened.epoch() == 0 || voter.id().equals(replica.self());
        return isHere
                ? replica.epoch() >= opened.epoch()
                : replica.peerReports()
                        .standing(voter)
                        .map(Standing::epoch)
                        .filter(epoch -> epoch >= opened.epoch())
                        .isPresent();
    }

    private void done() {
        change.end(new Result.Done(reached));
    }
}
