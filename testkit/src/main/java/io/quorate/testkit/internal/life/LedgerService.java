package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.session.SessionBounds;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.LedgerEvent;
import io.quorate.testkit.sim.LifeSearch;
import io.quorate.testkit.sim.LocalReads;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimBalancer;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNeighbour;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimRelease;
import io.quorate.testkit.sim.SimSessions;
import io.quorate.testkit.sim.SimTransport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The three releases of the {@link Ledger} in a {@link Life}, with local users, and remote users of each release. */
public final class LedgerService implements LifeService {
    private static final int CLIENTS = 3;
    private static final int LARGE_COMMAND_BYTES = 2_000;
    private static final int UPLOAD_MICROS = 1_000;
    private static final long SLOW_QUERY_MICROS = 2_500_000;
    /** A client that was given no address of a present member gets this time to find one. */
    private static final long SEARCH_MILLIS = 5_000;

    private static final long RECOVERY_MILLIS = 60_000;

    private final Life life;
    private final SimCluster cluster;
    private final Randomness random;
    private final RemoteHistory history;
    private final LifeProxies proxies;
    private final Optional<PartUsers> partUsers;
    private final List<RemoteUser> users = new ArrayList<>();
    private final Map<RemoteUser, RemoteFollower> followers = new LinkedHashMap<>();
    private final List<EventConsumer> consumers = new ArrayList<>();
    private Optional<RemoteJob> job = Optional.empty();
    private Optional<SimSessions> sessions = Optional.empty();
    private boolean isCalm;
    /** The cluster from whose backup the present one was restored; an empty text before the first restore. */
    private String original = "";

    public LedgerService(Life life, Optional<Supplier<LifeSearch.Part>> part) {
        this.life = life;
        this.cluster = life.cluster;
        this.random = Randomness.of(life.setup().seed(), "users");
        this.history = new RemoteHistory(cluster, life.reach::count);
        this.proxies = new LifeProxies(life);
        this.partUsers = part.filter(any -> has(Ingredient.PART)).map(one -> new PartUsers(life, one.get()));
        cluster.world.atStart = new LocalReads(cluster.world)::started;
        // After lost history, the manual promises new fencing numbers and event positions only with correct clocks.
        if ((has(Ingredient.PART) || has(Ingredient.EVENTS))
                && Stream.of(Ingredient.RESTORE, Ingredient.RECOVERY, Ingredient.OLD_MAJORITY)
                        .anyMatch(this::has)) {
            IntStream.rangeClosed(1, 6).forEach(number -> cluster.world.clocks.set(NodeId.of("n" + number), 0));
        }
    }

    private boolean has(Ingredient feature) {
        return life.plan.has(feature);
    }

    @Override
    public void install(SimNode machine, int release) {
        machine.install(SimRelease.of(release));
    }

    @Override
    public int releaseOf(SimNode machine) {
        return machine.release().version();
    }

    @Override
    public int versionOf(int release) {
        return release == 3 && has(Ingredient.FAILING_MIGRATION) ? 1 : release;
    }

    @Override
    public void begin() {
        if (has(Ingredient.SESSIONS) && life.setup().limits().forward()) {
            sessions = Optional.of(new SimSessions(cluster, life.command("s") + "-"));
        }
        if (has(Ingredient.REMOTE_CLIENTS) && users.isEmpty()) {
            IntStream.range(0, CLIENTS)
                    .forEach(any -> connect(SimRelease.of((int) random.between(1, SimRelease.VERSIONS))));
            users.forEach(this::awaitDecision);
        }
        if (has(Ingredient.EVENTS) && consumers.isEmpty()) {
            Stream.of(LedgerEvent.class, LedgerEvent.Entered.class, LedgerEvent.Bulky.class)
                    .forEach(type -> consumers.add(new EventConsumer(life, history, type, this::anyHost)));
        }
        if (has(Ingredient.FAILING_COMMANDS) && has(Ingredient.LARGE_STATE) && mayDisturb()) {
            life.failures.propose(random.any(life.members()).replica().orElseThrow());
        }
    }

    @Override
    public boolean beginsWithUpgrade() {
        return has(Ingredient.FAILING_MIGRATION) && life.random.chance(0.6);
    }

    private void connect(SimRelease release) {
        List<String> members = life.members().stream().map(one -> one.id.text()).toList();
        Optional<SimBalancer> balancer = proxies.drawBalancer();
        RemoteUser user = new RemoteUser(
                cluster, history, release, random.chance(0.7) ? members : List.of(random.any(members)), balancer);
        users.add(user);
        proxies.drawDisconnects(user.process, balancer, () -> users.contains(user) && isServed(user));
        partUsers.ifPresent(part -> part.add(user.client, () -> users.contains(user)));
        if (has(Ingredient.SUBSCRIBERS) && (followers.isEmpty() || random.chance(0.5))) {
            followers.put(user, new RemoteFollower(cluster.world, history, user));
            followers.get(user).begin();
        }
    }

    private Optional<EventConsumer.Host> anyHost() {
        if (!users.isEmpty() && random.chance(0.6)) {
            RemoteUser user = random.any(users);
            return Optional.of(
                    new EventConsumer.Host(user.process.name, user.client, user.release, () -> users.contains(user)));
        }
        return Optional.of(life.members())
                .filter(all -> !all.isEmpty())
                .map(random::any)
                .map(member -> {
                    Optional<SimNode.Life> process = member.life();
                    return new EventConsumer.Host(
                            member.place.text(),
                            member.replica().orElseThrow(),
                            member.release(),
                            () -> member.life().equals(process)
                                    && life.members().contains(member));
                });
    }

    @Override
    public Operation propose(String node) {
        return cluster.propose(node, life.command("p"));
    }

    @Override
    public long acknowledged() {
        return cluster.operations.stream()
                .filter(operation -> operation.command().isPresent())
                .mapToLong(Operation::index)
                .max()
                .orElse(0);
    }

    // The load

    @Override
    public void work() {
        String node = random.any(cluster.names());
        Optional<RemoteUser> user =
                users.isEmpty() || random.chance(0.4) ? Optional.empty() : Optional.of(random.any(users));
        boolean usesSession = has(Ingredient.SESSIONS) && random.chance(0.25);
        for (long left = burst(); left > 0; left--) {
            user.ifPresentOrElse(usesSession ? this::useSession : this::call, () -> call(node));
        }
        if (has(Ingredient.FAILING_COMMANDS) && mayDisturb() && life.failures.haveBegun() && random.chance(0.08)) {
            user.map(one -> one.client).or(() -> cluster.replica(node)).ifPresent(life.failures::propose);
        }
        partUsers.ifPresent(PartUsers::work);
        consumers.forEach(EventConsumer::work);
    }

    @Override
    public void beforeTrouble() {
        if (has(Ingredient.FAILING_COMMANDS) && mayDisturb()) {
            life.failures.proposeInTrouble();
        }
    }

    /** A command that throws makes the leader load its state, so the users of a large state send none. */
    private boolean mayDisturb() {
        return !isCalm && !life.routine.isRoutine() && !cluster.world.size.isLarge();
    }

    private long burst() {
        return random.chance(0.7) ? 1 : random.between(2, random.chance(0.3) ? 12 : 3);
    }

    private void call(String node) {
        SimRelease release = cluster.node(node).release();
        if (random.chance(0.2)) {
            cluster.read(node);
        } else if (release.version() > 1 && cluster.isUp(node) && random.chance(0.3)) {
            // Nodes refuse such a command until its version is in force, although they serve.
            String command = release.ofOwnVersion(life.command("c"));
            Operation operation = history.begin(node, Optional.of(command));
            var unused = cluster.replica(node)
                    .orElseThrow()
                    .propose(Ledger.command(command))
                    .thenAccept(outcome -> history.end(operation, outcome));
        } else {
            cluster.propose(node, life.command("c"));
        }
    }

    private void call(RemoteUser user) {
        long kind = random.below(100);
        if (kind < 2 && has(Ingredient.SLOW_QUERIES) && mayDisturb()) {
            slowQuery(user);
        } else if (kind < 20) {
            user.query();
        } else if (kind < 40) {
            var unused = user.query(random.chance(0.7) ? 0 : history.highest);
        } else if (kind < 50 && has(Ingredient.WATCHES)) {
            CompletableFuture<?> answer = user.watch(random.between(-20, RemoteUser.MAX_AWAITED));
            if (random.chance(0.2)) {
                cluster.at(cluster.nowMillis() + random.below(200), () -> answer.cancel(false));
            }
        } else {
            user.propose(anyCommand(user));
        }
    }

    /** The state machine of the client's node is busy for seconds with the query. */
    private void slowQuery(RemoteUser user) {
        Optional<String> place = user.process.node();
        for (SimNode machine : life.machines.all()) {
            if (place.equals(Optional.of(machine.place.text()))) {
                life.reach.saw(Ingredient.SLOW_QUERIES);
                cluster.world.claims.stormBegins();
                cluster.world.scheduler.after(SLOW_QUERY_MICROS, cluster.world.claims::stormEnds);
                machine.hang(lanes -> List.of(lanes.applier()), SLOW_QUERY_MICROS);
            }
        }
        user.query();
    }

    private void useSession(RemoteUser user) {
        if (job.filter(open -> !open.isOver()).isEmpty()) {
            job = Optional.of(
                    new RemoteJob(history, user, !life.setup().sessions().equals(SessionBounds.DEFAULT)));
            job.get().open();
        }
        job.get().propose(life.command("j") + padding(user));
        if (random.chance(0.1)) {
            job.get().moveTo(user);
        }
    }

    private String anyCommand(RemoteUser user) {
        String text = life.command("c") + padding(user);
        return random.chance(0.1) ? user.release.ofOwnVersion(text) : text;
    }

    /** Nodes with tight limits refuse some commands. A few need several frames, and half of those lose their connection on the way. */
    private String padding(RemoteUser user) {
        int bytes = random.chance(0.05) ? (int) random.below(LARGE_COMMAND_BYTES) : 0;
        // The transfer rate of a large state is scaled down, and would hold up a learner for seconds with one upload.
        if (bytes % 4 != 1 || has(Ingredient.LARGE_STATE)) {
            return "x".repeat(bytes);
        }
        history.count("upload");
        if (bytes % 8 == 1 && !isCalm) {
            cluster.world.scheduler.after(bytes % UPLOAD_MICROS, () -> {
                if (isServed(user)) {
                    user.process.breakConnection();
                }
            });
        }
        return "x".repeat(RemoteLimits.FRAME_BYTES * (1 + bytes % 5) + bytes);
    }

    @Override
    public void disturb(long millis) {
        users.forEach(user -> user.process.disturb(millis));
        if (!users.isEmpty() && random.chance(0.3)) {
            random.any(users).process.pause(random.below(3_000));
        }
    }

    @Override
    public List<NodeId> givenAddresses() {
        return users.stream().flatMap(user -> user.seeds.stream()).distinct().toList();
    }

    /** A client that has not yet noticed a recovery rightly uses the old majority, but no oracle could judge its answers. */
    @Override
    public void learnOf(SimNeighbour neighbour) {
        life.waitFor(() -> users.stream().allMatch(this::isServed), SEARCH_MILLIS);
        users.stream().filter(this::isServed).forEach(user -> user.process.learnOf(neighbour));
    }

    private boolean isServed(RemoteUser user) {
        return life.members().stream().anyMatch(member -> user.process.node().equals(Optional.of(member.place.text())));
    }

    /** Spares a client that searches. If its attempt at the last node failed, it would rightly take its cluster for gone. */
    @Override
    public void reconnect() {
        users.stream().filter(this::isServed).forEach(user -> user.process.breakConnection());
    }

    @Override
    public void calm() {
        isCalm = true;
    }

    // Lost history

    @Override
    public void stopped() {
        life.failures.forgetAnswers();
        sessions.ifPresent(SimSessions::stop);
        sessions.ifPresent(this::check);
    }

    private void check(SimSessions ended) {
        ended.check();
        if (ended.answered() > 0) {
            life.reach.saw(Ingredient.SESSIONS);
        }
    }

    @Override
    public void lost(long kept) {
        proxies.historyLost();
        history.lost(kept);
        users.forEach(user -> user.lost(kept));
        partUsers.ifPresent(PartUsers::lost);
    }

    @Override
    public void restoredFrom(String original) {
        this.original = original;
    }

    // The end

    @Override
    public void finish() {
        partUsers.ifPresent(PartUsers::stop);
        sessions.ifPresent(SimSessions::finish);
        List.copyOf(users).forEach(this::restartIfLeftBehind);
        for (int round = 0; round < 2; round++) { // The new commands are enough to end all watches.
            users.forEach(this::awaitDecision);
        }
        life.must(
                () -> "the end of " + history.open() + " and " + sessions + ", and all commands for "
                        + followers.values(),
                () -> history.open().isEmpty()
                        && sessions.map(SimSessions::isSettled).orElse(true)
                        && followers.values().stream().allMatch(RemoteFollower::hasAll)
                        && life.members().stream().allMatch(SimNode::isFollowed),
                RECOVERY_MILLIS);
        life.must(() -> "all timers fire: " + cluster.world.times, () -> cluster.world.times.isQuiet(false));
        life.must(
                () -> "all events for " + consumers,
                () -> consumers.stream().allMatch(EventConsumer::hasAll),
                RECOVERY_MILLIS);
        sessions.ifPresent(this::check);
        cluster.world.checked(history::checkOrders);
        closeClients();
        life.failures.awaitTrust();
        noteReach();
    }

    /** The manual asks the operator to restart a client that has none of the present addresses, or whose cluster has no successor. */
    private void restartIfLeftBehind(RemoteUser user) {
        boolean hasAddress =
                user.isBalanced || life.members().stream().anyMatch(member -> user.seeds.contains(member.place));
        boolean hasSuccessor = user.process
                .followed()
                .map(own -> own.equals(life.cluster.name) || own.equals(original))
                .orElse(true);
        if ((!hasAddress || !hasSuccessor)
                && !life.waitFor(() -> user.process.node().isPresent(), SEARCH_MILLIS)) {
            life.tell(user.process.name + " is restarted with the present addresses");
            user.process.kill();
            history.killed(user.process.name);
            users.remove(user);
            Optional.ofNullable(followers.remove(user)).ifPresent(RemoteFollower::stop);
            connect(user.release);
        }
    }

    private void awaitDecision(RemoteUser user) {
        Operation[] last = {user.propose(life.command("fresh"))};
        life.must(
                () -> "service for " + last[0] + ", " + user.client.health(),
                () -> {
                    if (last[0].outcome().isPresent() && !last[0].isDecided()) {
                        last[0] = user.propose(life.command("fresh"));
                    }
                    return last[0].isDecided();
                },
                RECOVERY_MILLIS);
    }

    private void closeClients() {
        followers.values().forEach(RemoteFollower::stop);
        consumers.forEach(EventConsumer::stop);
        users.forEach(user -> user.client.close());
        life.must(
                () -> "the nodes release all memory of their clients",
                () -> life.machines.all().stream()
                        .flatMap(machine -> cluster.world.network.listener(machine.place).stream())
                        .noneMatch(SimTransport::holdsClients),
                RECOVERY_MILLIS);
    }

    private void noteReach() {
        Map<String, Integer> counts = life.reach.situations;
        Map.of(
                        Ingredient.REMOTE_CLIENTS, counts.containsKey("command Decided"),
                        Ingredient.WATCHES, counts.containsKey("watch"),
                        Ingredient.SUBSCRIBERS, counts.containsKey("delivered"),
                        Ingredient.TIMERS, cluster.world.times.hasTimers(),
                        Ingredient.MIGRATIONS, has(Ingredient.MIGRATIONS),
                        Ingredient.FAILING_MIGRATION, cluster.world.hasFailedMigration)
                .forEach((feature, hasHappened) -> {
                    if (hasHappened) {
                        life.reach.saw(feature);
                    }
                });
    }
}
