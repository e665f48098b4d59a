package io.quorate.testkit.internal.life;

import static java.util.Map.entry;

import io.quorate.api.Configuration;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import io.quorate.testkit.internal.life.RoutineOracle.Impact;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import io.quorate.testkit.sim.StateSize;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs one {@link LifePlan}: a service has users, and an operator takes one step after another, some of them in trouble. All
 * oracles of the simulator judge each turn. After each step, the {@link HealthyMajority} must serve.
 */
public final class Life extends RandomScenario {
    private static final int LONGEST_PAUSE_MILLIS = 400;

    /** A step with a large state lasts minutes. */
    private static final int LONGEST_LARGE_PAUSE_MILLIS = 2_000;

    private static final long LOOK_MILLIS = 20;
    private static final int SMALL_COMMAND_BYTES = 1_000;

    final LifePlan plan;
    final SimMachines machines;
    final LifeService service;
    final LifeDistance distance;
    final LifeReach reach = new LifeReach();
    final HealthyMajority majority = new HealthyMajority(this);
    final LifeChanges changes;
    final LifeReleases releases;
    final RoutineOracle routine;
    final LifeFailures failures;
    final LifeTrouble trouble = new LifeTrouble(this);
    final LifeAutopilot autopilot;
    final LifeDisasters disasters = new LifeDisasters(this);
    private final LifeStrain strain = new LifeStrain(this);
    private final LifeNeighbours neighbours = new LifeNeighbours(this);
    /** The random numbers of the present step. */
    Randomness choices;

    /** False in steps without load, because requests could hide that the nodes do not act by themselves. */
    boolean isBusy;

    private final String replay;
    private Configuration genesis;

    public Life(
            SimSetup swarm,
            LifePlan plan,
            LifeDistance distance,
            boolean judgesRoutine,
            LifeService.Maker maker,
            String replay) {
        super(Randomness.of(swarm.seed(), "life"), new SimCluster(world(swarm, plan, distance, maker)));
        this.distance = distance;
        this.plan = plan;
        this.replay = replay;
        this.choices = random;
        machines = new SimMachines(cluster);
        changes = new LifeChanges(this);
        routine = new RoutineOracle(this, judgesRoutine);
        failures = new LifeFailures(this);
        service = maker.service().apply(this);
        releases = new LifeReleases(this, maker.releases());
        autopilot = new LifeAutopilot(this);
        distance.moveMachines(this);
    }

    private static SimWorld world(SimSetup swarm, LifePlan plan, LifeDistance distance, LifeService.Maker maker) {
        Randomness random = Randomness.of(swarm.seed(), "setup of a life");
        int nodes = random.any(List.of(1, 3, 3, 3, 3, 3, 3, 5));
        SimSetup setup = distance.fit(swarm)
                .withNodes(plan.has(Ingredient.SOLE_FOUNDER) ? 1 : nodes)
                .changing(random.chance(0.1) ? Voters.STOP_SIGN : Voters.AUTOMATIC);
        setup = plan.has(Ingredient.TIGHT_LIMITS) ? setup.with(tight(setup.limits(), random)) : setup;
        setup = plan.has(Ingredient.PART) ? setup.withPart(maker.part().orElseThrow()) : setup;
        setup = plan.has(Ingredient.LARGE_STATE) ? StateSize.fit(setup, random) : setup;
        SimWorld world = new SimWorld(
                setup, maker.application(), plan.has(Ingredient.REMOTE_CLIENTS), plan.has(Ingredient.STORED_STATE));
        world.features = EnumSet.of(Ingredient.PAUSE);
        plan.items().forEach(item -> world.features.add(item.what()));
        world.hasSlowTasks = Stream.of(
                        Ingredient.OVERLOAD, Ingredient.SLOW_MEMBER, Ingredient.UNFIT_CHANGE, Ingredient.LARGE_STATE)
                .anyMatch(plan::has);
        if (maker.application().isEmpty()) {
            world.size = StateSize.of(plan.has(Ingredient.LARGE_STATE), random);
        }
        if (distance.imitatesHighLoad()) {
            world.policy = ScaledPolicy::of;
        }
        if (plan.has(Ingredient.AUTOPILOT)) {
            world.membership = LifeAutopilot.settings(setup);
        }
        if (plan.has(Ingredient.TIGHT_LIMITS)) {
            world.claims.stormBegins(); // A replica that serves may refuse.
        }
        return world;
    }

    private static ReplicaLimits tight(ReplicaLimits usual, Randomness random) {
        return new ReplicaLimits(
                random.chance(0.7),
                Ticks.ofMillis(random.chance(0.5) ? 5_000 : 1_000),
                8L * SMALL_COMMAND_BYTES,
                SMALL_COMMAND_BYTES,
                usual.messageBytes(),
                usual.tailBytes(),
                usual.inboxBytes(),
                usual.waitingReads());
    }

    boolean hasDistantVerdicts() {
        return distance.isLong() && plan.has(Ingredient.FAILING_COMMANDS);
    }

    @Override
    public Optional<String> replay() {
        return Optional.of(replay);
    }

    /** Runs the plan to its end, and returns what has happened. */
    public LifeReach run() {
        return run(() -> plan.steps().forEach(this::take));
    }

    /** Removes the leader instead of taking the plan's steps. No fault follows, which could end its leadership. */
    public LifeReach removeTheLeader() {
        return run(changes::removeTheLeader);
    }

    private LifeReach run(Runnable steps) {
        try {
            return play(() -> {
                begin();
                try {
                    steps.run();
                    end();
                } catch (HealthyMajority.NoQuorumLeft e) {
                    reach.count("no quorum left");
                }
                return reach;
            });
        } finally {
            disasters.close();
            if (cluster.world.hasSlowTasks || cluster.world.size.takesTime()) {
                machines.all().forEach(SimNode::crash); // Releases the threads of the tasks that are under way.
            }
            cluster.world.atEnd.forEach(Runnable::run);
        }
    }

    private void begin() {
        tell("the plan: " + plan);
        must(() -> "the cluster forms", () -> machines.all().stream().noneMatch(SimMachines::isBlank));
        genesis = machines.all().get(0).disk.epoch().configuration();
        majority.allServe();
        if (plan.has(Ingredient.SOLE_FOUNDER)) {
            changes.growFromOneNode();
        }
        Stream.of(
                        Ingredient.STORED_STATE,
                        Ingredient.FAILING_ALONE,
                        Ingredient.AUTOPILOT,
                        Ingredient.TIGHT_LIMITS,
                        Ingredient.SOLE_FOUNDER)
                .filter(plan::has)
                .forEach(reach::saw);
        service.begin();
        loadLater();
        if (service.beginsWithUpgrade()) {
            releases.upgradeToTheLast();
        }
        if (plan.has(Ingredient.LARGE_STATE)) {
            grow();
        }
    }

    /** Trims the log while snapshots are still quick, so that a new node needs one. */
    private void grow() {
        trouble.outrunTheLog();
        majority.allServe();
        pass(1_000);
        cluster.world.size.grow(random);
        tell("the state has grown large");
        reach.saw(Ingredient.LARGE_STATE);
    }

    private void loadLater() {
        long longest = cluster.world.size.isLarge() ? LONGEST_LARGE_PAUSE_MILLIS : LONGEST_PAUSE_MILLIS;
        cluster.at(cluster.nowMillis() + random.between(1, longest), () -> {
            if (isBusy) {
                service.work();
            }
            loadLater();
        });
    }

    private void take(LifePlan.Item step) {
        choices = Randomness.of(setup().seed(), "step " + step.step());
        isBusy = choices.chance(0.8);
        routine.begin(step);
        failures.begin(step);
        trouble.comeAndGo();
        changes.repeatForgottenMove();
        routine.requireAllMembers();
        tell("step " + step.number() + ", " + step.what());
        trouble.expect(plan.troubleOf(step));
        if (perform(step.what())) {
            reach.saw(step.what());
            trouble.happened().ifPresent(what -> reach.saw(what, step.what()));
        } else if (trouble.expects(Ingredient.SMALLEST_QUORUM)) {
            trouble.strike(); // It is a check, too.
        }
        trouble.end();
        majority.allServe();
        routine.end();
    }

    /** Returns false if the step is not possible now. */
    private boolean perform(Ingredient step) {
        return Map.<Ingredient, BooleanSupplier>ofEntries(
                        entry(Ingredient.UPGRADE, releases::upgrade),
                        entry(Ingredient.ROLLBACK, releases::rollBack),
                        entry(Ingredient.MOVE_TO_DATABASE, releases::moveToDatabase),
                        entry(Ingredient.BACKUP, disasters::backUp),
                        entry(Ingredient.CHECK, this::compareStates),
                        entry(Ingredient.RESTORE, disasters::restore),
                        entry(Ingredient.RECOVERY, disasters::recover),
                        entry(Ingredient.OLD_DIRECTORY, disasters::startOldDirectory),
                        entry(Ingredient.RESTORED_COPY, neighbours::restoreBeside),
                        entry(Ingredient.OLD_MAJORITY, neighbours::returnOldMajority),
                        entry(Ingredient.NAMESAKE, neighbours::startNamesake),
                        entry(Ingredient.LOST_DISK, changes::loseADisk),
                        entry(Ingredient.CHURN, autopilot::churn),
                        entry(Ingredient.ROLL_OUT, autopilot::rollOut),
                        entry(Ingredient.HALF_ALIVE, strain::halfAlive),
                        entry(Ingredient.OVERLOAD, strain::overload),
                        entry(Ingredient.SLOW_MEMBER, () -> strain.lag(LifeLag::slowDown)),
                        entry(Ingredient.DEGRADED_MEMBER, () -> strain.lag(LifeLag::degrade)),
                        entry(Ingredient.UNFIT_CHANGE, changes::involveUnfitNodes),
                        entry(Ingredient.DEAD_VOTER, changes::countOnADeadVoter),
                        entry(Ingredient.UNDECIDED_CHANGE, changes::leaveOneUndecided),
                        entry(Ingredient.PAUSE, this::pause))
                .getOrDefault(step, () -> changes.make(step))
                .getAsBoolean();
    }

    private boolean compareStates() {
        routine.watch(Impact.NONE);
        majority.haveEqualStates();
        return true;
    }

    private boolean pause() {
        routine.watch(Impact.NONE);
        trouble.strike();
        pass(choices.below(2_000));
        return true;
    }

    private void end() {
        choices = Randomness.of(setup().seed(), "end");
        machines.heal(machines.all());
        tell("all heals");
        majority.allServe();
        changes.repeatForgottenMove();
        if (plan.has(Ingredient.AUTOPILOT)) {
            isBusy = choices.chance(0.2);
            autopilot.comesToRest(choices.chance(0.85));
        }
        isBusy = false;
        majority.allServe();
        service.finish();
        majority.haveEqualStates();
    }

    /** Returns all decided configurations, the first one first. */
    List<Configuration> decided() {
        return Stream.concat(Stream.of(genesis), cluster.world.safety.configurations().stream())
                .toList();
    }

    Configuration latest() {
        List<Configuration> later = cluster.world.safety.configurations();
        return later.isEmpty() ? genesis : later.get(later.size() - 1);
    }

    /** Returns the members that run and are not cut off. */
    List<SimNode> members() {
        return machines.present(latest().members());
    }

    void pass(long millis) {
        machines.name(latest());
        waitFor(() -> false, millis);
    }

    /** Runs the cluster until a condition is true, while the operator follows the advice of the nodes. */
    boolean waitFor(BooleanSupplier done, long maxMillis) {
        long end = cluster.nowMillis() + maxMillis;
        while (!done.getAsBoolean()) {
            if (cluster.nowMillis() >= end) {
                return false;
            }
            cluster.runFor(Math.min(LOOK_MILLIS, end - cluster.nowMillis()));
            releases.followAdvice();
            failures.followAdvice();
        }
        return true;
    }

    void must(Supplier<String> what, BooleanSupplier done) {
        must(what, done, HealthyMajority.SERVES_MILLIS);
    }

    void must(Supplier<String> what, BooleanSupplier done, long maxMillis) {
        if (!waitFor(done, timeout(maxMillis))) {
            throw new SimFailure("not within " + timeout(maxMillis) + " ms: " + what.get() + machines.statuses(), null);
        }
    }

    /** Extends a deadline by the time that a large state needs. */
    long timeout(long millis) {
        return millis + cluster.world.size.timeoutMillis();
    }

    void check(boolean holds, Supplier<String> mistake) {
        if (!holds) {
            throw new SimFailure(mistake.get() + machines.statuses(), null);
        }
    }
}
