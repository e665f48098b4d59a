package io.quorate.testkit.internal.life;

import io.quorate.api.Client;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;

/** The commands of a {@link Life} that throw, the oracle for their answers, and the operator who helps with a {@link BlockedCommand}. */
final class LifeFailures {
    /** Every member notices within this time that no verdict comes. */
    private static final long NOTICE_MILLIS = 5_000;

    private static final long PROMPT_MILLIS = 300;

    /** The leader trusts nobody for a minute after a failure. */
    private static final long QUIET_MILLIS = 70_000;

    private final Life life;
    private final SimCluster cluster;
    private final Randomness random;

    /** The step from which users send such commands. */
    private final long firstStep;

    /** True if the first of them waits for a fault or a restart, because only that command depends on all trusted processes. */
    private boolean awaitsTrouble;

    private final long patienceMillis;
    private final Set<String> withoutEffect = new TreeSet<>();
    private long step;

    private Optional<BlockedCommand> blocked = Optional.empty();
    private long blockedSince;

    /** The processes that have been present ever since. */
    private final Set<SimNode.Life> witnesses = new HashSet<>();

    LifeFailures(Life life) {
        this.life = life;
        this.cluster = life.cluster;
        random = Randomness.of(life.setup().seed(), "commands that throw");
        List<LifePlan.Item> steps = life.plan.steps();
        firstStep =
                steps.isEmpty() || random.chance(0.3) ? 0 : random.any(steps).step();
        awaitsTrouble = random.chance(0.6) && !life.plan.has(Ingredient.FAILING_ALONE);
        patienceMillis = random.chance(0.5) ? PROMPT_MILLIS : NOTICE_MILLIS;
        cluster.world.expectsExceptions = life.plan.has(Ingredient.FAILING_COMMANDS);
    }

    void begin(LifePlan.Item next) {
        step = next.step();
    }

    // The users

    /** True if users may send such commands in the present step. */
    boolean haveBegun() {
        return step >= firstStep && !awaitsTrouble;
    }

    /** Proposes a command that throws in every release. */
    void propose(Client<Ledger> client) {
        propose(client, new Ledger.Faulty(life.command("f"), Long.MAX_VALUE, ""), () -> {});
    }

    /**
     * Proposes a command just before a fault or a restart. Often, all processes that start from now on have its correction. During
     * random faults, the caller's node may have the correction already, and is then killed as soon as it has answered.
     */
    void proposeInTrouble() {
        List<SimNode> askable = life.majority.askable();
        if (step < firstStep || askable.isEmpty() || !random.chance(awaitsTrouble ? 0.7 : 0.2)) {
            return;
        }
        awaitsTrouble = false;
        SimNode node = random.any(askable);
        boolean hasCorrection = random.chance(0.6);
        boolean isAhead = hasCorrection && life.trouble.hasFaults() && random.chance(0.6);
        Ledger.Faulty command = new Ledger.Faulty(
                life.command("f"),
                hasCorrection ? cluster.world.scheduler.now() + 1 : Long.MAX_VALUE,
                isAhead ? node.id.text() : "");
        propose(node.replica().orElseThrow(), command, isAhead ? () -> kill(node) : () -> {});
    }

    private void kill(SimNode node) {
        if (life.trouble.hasFaults()) {
            life.trouble.begin(new Fault(0, Fault.Kind.CRASH, random.between(1, 4_000), List.of(node.id.text()), 0));
        }
    }

    private void propose(Client<Ledger> client, Ledger.Faulty command, Runnable atSuccess) {
        cluster.world.claims.disturbed();
        var unused = client.propose(command).whenComplete((outcome, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof CommandFailedException) {
                life.reach.saw(Ingredient.FAILING_COMMANDS);
                withoutEffect.add(command.text());
            } else if (outcome instanceof Outcome.Dropped) {
                withoutEffect.add(command.text());
            } else if (outcome instanceof Outcome.Decided<Ledger.View> decided && command.hasCorrection()) {
                life.reach.count("corrected command Decided");
                cluster.world.checked(() -> cluster.world.applied.read(decided.index(), decided.result()));
                cluster.world.scheduler.after(0, atSuccess);
            } else if (cause != null || outcome instanceof Outcome.Decided) {
                cluster.world.failed("a command that throws ends as " + (cause == null ? outcome : cause), cause);
            }
        });
    }

    /** Checks that no process has shown a command whose caller was told that it has no effect. */
    void checkAnswers() {
        for (String command : withoutEffect) {
            life.check(
                    cluster.world.applied.place(command) == 0,
                    () -> command + " has failed or was dropped, but is applied");
        }
    }

    /** A verdict may be among the entries that a disaster loses. */
    void forgetAnswers() {
        checkAnswers();
        withoutEffect.clear();
    }

    // The operator

    /** Does what the health of the leader asks for, once a command has been blocked for some time. */
    void followAdvice() {
        if (!life.plan.has(Ingredient.FAILING_COMMANDS)) {
            return;
        }
        Optional<BlockedCommand> now = life.machines.present().stream()
                .flatMap(member -> BlockedCommand.on(cluster, member, life.machines.all(), this::isAbsent).stream())
                .findFirst();
        if (!now.equals(blocked)) {
            blocked = now;
            blockedSince = cluster.nowMillis();
            witnesses.clear();
            life.members().forEach(member -> witnesses.add(member.life().orElseThrow()));
        } else if (now.isPresent()) {
            witnesses.removeIf(process -> life.trouble.hasFaults()
                    || life.members().stream().noneMatch(member -> member.life().equals(Optional.of(process))));
            if (cluster.nowMillis() - blockedSince >= patienceMillis) {
                blocked = Optional.empty();
                checkHealth();
                help(now.get());
            }
        }
    }

    private boolean isAbsent(SimNode machine) {
        return !life.machines.isPresent(machine);
    }

    private void checkHealth() {
        life.check(
                patienceMillis < NOTICE_MILLIS
                        || witnesses.stream()
                                .map(process -> process.replica.status())
                                .map(ReplicaStatus::health)
                                .noneMatch(health -> health.state() == Health.State.SERVING),
                () -> "a member claims to serve while a command is blocked");
    }

    /** Skips the command only if no process has ever shown it. */
    private void help(BlockedCommand command) {
        cluster.world.claims.disturbed();
        boolean wasShown = cluster.world.applied.commands.containsKey(command.index());
        SimNode leader = command.leader();
        if (wasShown || (leader.life().orElseThrow().ledger.lacksCorrection() && random.chance(0.5))) {
            life.tell(leader.place + " waits for " + command.lost() + ", and gets the correction");
            life.reach.count("blocked command corrected");
            life.releases.restartAtOnce(leader, any -> {});
            return;
        }
        List<SimNode> running = command.stillRunning(cluster, life.machines.all());
        life.machines.stop(running);
        life.tell(leader.place + " waits for " + command.lost() + ". The operator "
                + (running.isEmpty()
                        ? "skips " + command.index() + ": " + command.skip(cluster)
                        : "stops " + SimMachines.places(running)));
        life.reach.count(running.isEmpty() ? "blocked command skipped" : "trusted process stopped");
    }

    // The end

    /** Checks that a healthy cluster trusts all its processes again, once those that have thrown are restarted. */
    void awaitTrust() {
        checkAnswers();
        for (int left = cluster.world.trust.firstFailures(); left > 0; left--) {
            life.reach.count("first failure under trust");
        }
        if (life.members().stream().anyMatch(member -> Ledger.failsAlone(member.release(), cluster.world))) {
            return;
        }
        for (SimNode member : life.members()) {
            if (member.life().filter(SimNode.Life::hasThrown).isPresent()) {
                life.releases.restart(member, "a restart after its exception", any -> {});
                life.majority.awaitAgreement();
            }
        }
        life.must(() -> "all processes are trusted: " + cluster.world.trust.now(), this::areAllTrusted, QUIET_MILLIS);
        life.reach.count("all trusted at the end");
        if (life.plan.has(Ingredient.FAILING_ALONE)) {
            life.reach.saw(Ingredient.FAILING_ALONE_DROPPED);
        }
    }

    private boolean areAllTrusted() {
        List<SimNode> members = life.members();
        return cluster.world.trust.now().size() == members.size()
                && cluster.world.trust.now().stream()
                        .allMatch(process ->
                                members.stream().anyMatch(one -> BlockedCommand.runs(cluster, one, process)));
    }
}
