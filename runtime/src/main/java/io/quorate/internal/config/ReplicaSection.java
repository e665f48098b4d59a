package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.quorate.api.NodeId;
import io.quorate.api.Problem;
import io.quorate.api.Quorums;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.clients.RightNames;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.setup.ClientSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.SettingException;
import io.quorate.spi.plugin.Settings;
import io.quorate.spi.support.Ticks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Reads the settings of the replica itself: its name, the members, the limits, and the rules for snapshots.
 *
 * @param config the section {@code quorate}, merged with the defaults
 * @param reader reads single settings
 * @param problems receives the problems
 */
record ReplicaSection(Config config, SectionReader reader, Problems problems) {
    private static final int MAX_CLUSTER_CHARACTERS = 64;
    private static final String ADDRESS = "address";
    static final String STATE = "state.directory";
    private static final String ALLOWED = "clients.allow";
    private static final long MAX_MESSAGE_BYTES = 1 << 30;
    private static final long MAX_BYTES = 1L << 50;
    private static final long MAX_ENTRIES = 1L << 40;

    /**
     * Reads the first configuration.
     *
     * @return the configuration; empty if the members are wrong. If something else is wrong, it is incomplete
     */
    Optional<InitialCluster> plan() {
        String cluster = cluster().orElse("");
        String protocol = name(Plugin.Role.PROTOCOL).orElse("");
        if (membership().onlyJoins()) {
            return Optional.of(new InitialCluster(cluster, protocol, new TreeMap<>(), Quorums.majority(0)));
        }
        return members().map(members -> new InitialCluster(cluster, protocol, members, quorums(members.size())));
    }

    MembershipSection membership() {
        return new MembershipSection(config, reader, problems);
    }

    /**
     * Reads all other settings.
     *
     * @param plan the first configuration
     * @return creates the settings. May only be used if there are no problems
     */
    Supplier<ReplicaSettings> read(Optional<InitialCluster> plan) {
        Optional<NodeId> node = node();
        Optional<String> address =
                address(node, plan.map(InitialCluster::members).orElseGet(TreeMap::new));
        Optional<ReplicaLimits> limits = reader.read(ReplicaSection::limits);
        Optional<SnapshotPolicy> snapshots = reader.read(ReplicaSection::snapshots);
        Optional<TransferSettings> transfers = reader.read(ReplicaSection::transfers);
        Optional<SessionBounds> sessions = reader.read(ReplicaSection::sessions);
        Optional<Integer> maxVersion = reader.read(ReplicaSection::maxVersion);
        Optional<ClientSettings> clients = reader.read(this::clients);
        Optional<Path> state = config.hasPath(STATE) ? reader.read(this::stateDirectory) : Optional.empty();
        Optional<MemberSettings> membership = membership().read();
        return () -> new ReplicaSettings(
                node.orElseThrow(),
                address.orElseThrow(),
                plan.orElseThrow(),
                limits.orElseThrow(),
                snapshots.orElseThrow(),
                transfers.orElseThrow(),
                config.getBoolean("admin.insecure"),
                sessions.orElseThrow(),
                maxVersion.orElseThrow(),
                clients.orElseThrow(),
                state,
                membership.orElseThrow(),
                config.getBoolean("hold-timers"));
    }

    /**
     * Returns the chosen plugin of a role.
     *
     * @param role the role
     * @return its name, if the setting exists
     */
    Optional<String> name(Plugin.Role role) {
        if (role == Plugin.Role.PROTOCOL
                && !config.hasPath(role.key())
                && membership().onlyJoins()) {
            return Optional.empty();
        }
        return required(
                role.key(),
                "no " + role.key().replace('-', ' ') + " is chosen; write for instance " + role.key() + " = omnipaxos");
    }

    private Optional<String> cluster() {
        Optional<String> cluster =
                required("cluster", "the cluster has no name; all its nodes share one, for instance cluster = orders");
        cluster.filter(name -> name.isBlank() || name.length() > MAX_CLUSTER_CHARACTERS)
                .ifPresent(name -> problem(
                        "cluster",
                        "the name of a cluster has 1 to " + MAX_CLUSTER_CHARACTERS
                                + " characters, and not only blanks"));
        return cluster;
    }

    // Members

    private Optional<NodeId> node() {
        Optional<String> name =
                required("node", "this node has no name; write which of the members it is, for instance node = n1");
        Set<String> listed = new TreeSet<>(config.getObject("members").keySet());
        name.filter(text -> !listed.isEmpty() && !listed.contains(text) && !config.hasPath(ADDRESS))
                .ifPresent(text -> problem(
                        "node",
                        "'" + text + "' is not among the members: " + String.join(", ", listed)
                                + "; a node that joins later needs its own address, for instance address ="
                                + " \"10.0.0.4:7400\""));
        return name.flatMap(text -> node("node", text));
    }

    private Optional<NodeId> node(String key, String name) {
        try {
            return Optional.of(NodeId.of(name));
        } catch (IllegalArgumentException e) {
            problem(key, e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Returns the address of this node. For a first member, it is part of {@code members}. A node that joins later has
     * its own setting.
     */
    private Optional<String> address(Optional<NodeId> node, Map<NodeId, String> members) {
        Optional<String> own = value(ADDRESS, Settings::nodeAddress);
        Optional<String> listed = node.map(members::get);
        if (!config.hasPath(ADDRESS)
                && !problems.has(key(ADDRESS))
                && membership().onlyJoins()) {
            problem(
                    ADDRESS,
                    "a node without members needs the address at which the others reach it; write for instance address ="
                            + " \"10.0.0.4:7400\"");
        }
        if (listed.isPresent() && own.isPresent() && !own.equals(listed)) {
            problem(
                    ADDRESS,
                    "members already contains the address of " + node.get() + ", " + listed.get()
                            + "; remove this setting. If the node has a new address, write it into members");
        }
        if (node.isPresent()
                && listed.isEmpty()
                && own.filter(members::containsValue).isPresent()) {
            problem(
                    ADDRESS,
                    "'" + own.get()
                            + "' is the address of a member; every node needs its own. If this node takes the address of a member that it"
                            + " replaces, leave that member out of members");
        }
        return listed.or(() -> own);
    }

    /**
     * Returns the key of this node's address.
     *
     * @return the key below {@code quorate}
     */
    String addressKey() {
        return config.hasPath(ADDRESS) ? ADDRESS : "members." + config.getString("node");
    }

    private Optional<SortedMap<NodeId, String>> members() {
        Map<String, ConfigValue> listed = new TreeMap<>(config.getObject("members"));
        if (listed.isEmpty() && !problems.has(key("members"))) {
            problem("members", "there are no members; write for instance members { n1 = \"10.0.0.1:7400\" }");
        }
        SortedMap<NodeId, String> members = new TreeMap<>();
        Map<String, String> holders = new TreeMap<>();
        for (String name : listed.keySet()) {
            String key = "members." + ConfigUtil.joinPath(name);
            Optional<NodeId> node = node(key, name);
            Optional<String> address = value(key, Settings::nodeAddress);
            address.map(text -> holders.putIfAbsent(text.toLowerCase(Locale.ROOT), name))
                    .ifPresent(other -> problem(
                            key,
                            "'" + address.get() + "' is the address of " + other
                                    + " already; every member needs its own"));
            if (RepeatedKeys.inItsFile(key(key), listed.get(name).origin())) {
                problem(key, name + " is listed twice; list every member once, with its own name");
            }
            node.ifPresent(id -> address.ifPresent(text -> members.put(id, text)));
        }
        return members.size() == listed.size() && !members.isEmpty() ? Optional.of(members) : Optional.empty();
    }

    /** Reads the quorums. Returns majorities if they are wrong. */
    private Quorums quorums(int voters) {
        Quorums majority = Quorums.majority(voters);
        return reader.read(settings -> {
                    boolean given = settings.config().hasPath("quorums.prepare");
                    if (given != settings.config().hasPath("quorums.accept")) {
                        throw new SettingException(
                                "quorums", "set both, prepare and accept, or neither to have a majority for both");
                    }
                    return given ? quorums(settings, voters) : majority;
                })
                .orElse(majority);
    }

    private static Quorums quorums(Settings settings, int voters) {
        Quorums quorums =
                new Quorums(settings.count("quorums.prepare", 1, voters), settings.count("quorums.accept", 1, voters));
        if (!quorums.fit(voters)) {
            throw new SettingException(
                    "quorums",
                    "quorums of " + quorums.prepare() + " to prepare and " + quorums.accept()
                            + " to accept need not meet among " + voters + " members; their sum must exceed " + voters);
        }
        return quorums;
    }

    // Limits

    private static ReplicaLimits limits(Settings settings) {
        int command = (int) settings.bytes("limits.command-bytes", 1, MAX_MESSAGE_BYTES);
        int message = (int) settings.bytes("limits.message-bytes", 1024, MAX_MESSAGE_BYTES);
        return new ReplicaLimits(
                settings.config().getBoolean("forwarding"),
                settings.ticks("limits.deadline", Duration.ofMillis(Ticks.MILLIS), Duration.ofHours(1)),
                settings.bytes("limits.pending-bytes", command, MAX_BYTES),
                command,
                message,
                settings.bytes("limits.tail-bytes", message, MAX_BYTES),
                settings.bytes("limits.inbox-bytes", message, MAX_BYTES),
                settings.count("limits.waiting-reads", 1, 100_000_000));
    }

    private static int maxVersion(Settings settings) {
        String key = "max-application-version";
        return settings.config().hasPath(key) ? settings.count(key, 1, Integer.MAX_VALUE) : Integer.MAX_VALUE;
    }

    private ClientSettings clients(Settings settings) {
        Map<String, List<String>> allowed = new TreeMap<>();
        config.getObject(ALLOWED).forEach((name, value) -> {
            String key = allowedKey(name);
            node(key, name); // Certificates have such names.
            if (value instanceof ConfigList rights) {
                allowed.put(
                        name,
                        rights.unwrapped().stream()
                                .filter(Objects::nonNull)
                                .map(String::valueOf)
                                .toList());
            } else if (value.unwrapped() instanceof String rights) { // A properties file has no lists.
                allowed.put(name, List.of(rights.strip().split("\\s*,\\s*", -1)));
            } else if (value.unwrapped() != null) {
                problem(key, "this is no list of rights; write for instance " + name + " = [Transfer, subscribe]");
            }
        });
        return new ClientSettings(
                allowed, settings.count("clients.max", 1, 1_000_000), config.getBoolean("clients.insecure"));
    }

    /** Finds the names that grant nothing. They must not stop the start, because another release may know them. */
    List<Problem> idleRights(ClientSettings clients, StateMachine<?> machine) {
        List<Problem> idle = new ArrayList<>();
        if (!clients.allowed().isEmpty()) {
            RightNames names = new RightNames(machine);
            new TreeMap<>(clients.allowed())
                    .forEach((client, rights) -> rights.forEach(right -> names.problem(right)
                            .ifPresent(text -> idle.add(problems.problem(key(allowedKey(client)), text)))));
        }
        return idle;
    }

    /** The file storage refuses a directory with unknown files, so the node would start only once. */
    private Path stateDirectory(Settings settings) {
        Path directory = settings.directory(STATE);
        Path state = directory.toAbsolutePath().normalize();
        Optional<Path> log = logDirectory(settings)
                .filter(files -> state.startsWith(files) && !state.startsWith(files.resolve("state")));
        if (log.isPresent()) {
            throw new SettingException(
                    STATE,
                    "the directory of the log may contain no database, except in its subdirectory state; use "
                            + log.get().resolve("state") + ", or a directory outside of " + log.get());
        }
        return directory;
    }

    private Optional<Path> logDirectory(Settings settings) {
        try {
            return config.getString("storage").equals("file") && config.hasPath(ProductionRisks.DIRECTORY)
                    ? Optional.of(settings.directory(ProductionRisks.DIRECTORY)
                            .toAbsolutePath()
                            .normalize())
                    : Optional.empty();
        } catch (SettingException | ConfigException e) {
            return Optional.empty(); // The storage reports its own settings.
        }
    }

    /** Checks that the application has a store exactly if the settings name a directory for one. */
    void checkState(StateMachine<?> machine) {
        if (machine.store().isPresent() && !config.hasPath(STATE)) {
            problem(
                    STATE,
                    "the state of this application is in a database, which needs a directory of its own; write for"
                            + " instance " + STATE + " = /var/lib/orders/state");
        } else if (machine.store().isEmpty() && config.hasPath(STATE)) {
            problem(
                    STATE,
                    "the state of this application is in memory. If this node has used a database, start the release that has StateMachine.stored; otherwise remove this setting");
        }
    }

    private static String allowedKey(String client) {
        return ALLOWED + "." + ConfigUtil.joinPath(client);
    }

    private static SessionBounds sessions(Settings settings) {
        return new SessionBounds(
                settings.count("sessions.max", 1, SessionBounds.MAX_SESSIONS),
                settings.bytes("sessions.max-bytes", 64 << 10, SessionBounds.MAX_BYTES));
    }

    private static SnapshotPolicy snapshots(Settings settings) {
        long entries = settings.number("snapshots.entries", 1, MAX_ENTRIES);
        long bytes = settings.bytes("snapshots.bytes", 1, MAX_BYTES);
        long margin = settings.number("snapshots.margin-entries", 0, MAX_ENTRIES);
        return new SnapshotPolicy(
                entries,
                bytes,
                settings.number("snapshots.step", 1, entries),
                margin,
                settings.bytes("snapshots.margin-bytes", 0, MAX_BYTES),
                settings.number("snapshots.max-log-entries", Math.max(entries, margin + 1), 2 * MAX_ENTRIES),
                settings.bytes("snapshots.max-log-bytes", bytes, MAX_BYTES));
    }

    private static TransferSettings transfers(Settings settings) {
        TransferSettings usual = TransferSettings.DEFAULT;
        return new TransferSettings(
                usual.chunkBytes(),
                (int) settings.bytes("snapshots.transfer-window", usual.chunkBytes(), 1 << 30),
                settings.bytes("snapshots.transfer-rate", usual.chunkBytes(), MAX_BYTES),
                settings.bytes("snapshots.max-bytes", 1, MAX_BYTES),
                usual.pinTicks());
    }

    // Reading

    private Optional<String> required(String key, String complaint) {
        Optional<String> value =
                value(key, (settings, path) -> settings.config().getString(path));
        if (value.isEmpty() && !problems.has(key(key))) {
            problem(key, complaint);
        }
        return value;
    }

    private Optional<String> value(String key, BiFunction<Settings, String, String> getter) {
        return config.hasPath(key) ? reader.read(settings -> getter.apply(settings, key)) : Optional.empty();
    }

    private void problem(String key, String text) {
        problems.add(key(key), text);
    }

    private static String key(String key) {
        return ReferenceSettings.ROOT + "." + key;
    }
}
