package io.quorate.internal.config;

import com.google.inject.Module;
import io.quorate.internal.config.PartChoice.Recipe;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Plugin.Role;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates all protocols that a node can run, with their election. The handshake announces them, and a later configuration may
 * choose any of them.
 */
final class OfferedProtocols {
    private static final GuardedLogger LOG = new GuardedLogger(OfferedProtocols.class);
    static final String AUTOMATIC = "automatic";
    static final String AUTOMATIC_ELECTION = "ble";

    private final PartChoice choice;
    private final Plugins plugins;
    private final Problems problems;
    private final SortedMap<String, ProtocolFactory> offered = new TreeMap<>();
    private final Optional<String> wanted;
    private final Optional<ElectionFactory> election;
    private boolean wantedAsksForElection;

    OfferedProtocols(PartChoice choice, Plugins plugins, Problems problems) {
        this.choice = choice;
        this.plugins = plugins;
        this.problems = problems;
        this.wanted = choice.name(Role.PROTOCOL);
        this.election = election().flatMap(Recipe::make);
    }

    private Optional<Recipe<ElectionFactory>> election() {
        if (!isAutomatic()
                || choice.overrides.replacement(ElectionFactory.class).isPresent()) {
            return choice.recipe(Role.LEADER_ELECTION, ElectionFactory.class);
        }
        return plugins.of(Role.LEADER_ELECTION).stream()
                .filter(one -> one.name().equals(AUTOMATIC_ELECTION))
                .findFirst()
                .flatMap(one -> choice.recipe(one, ElectionFactory.class));
    }

    private boolean isAutomatic() {
        return choice.name(Role.LEADER_ELECTION).filter(AUTOMATIC::equals).isPresent();
    }

    private boolean isWanted(String name) {
        return wanted.filter(name::equals).isPresent();
    }

    /** Returns the protocols by their names. */
    SortedMap<String, ProtocolFactory> find() {
        choice.overrides.replacement(ProtocolFactory.class).ifPresent(this::addReplacement);
        wanted.filter(name -> !offered.containsKey(name))
                .ifPresent(name -> plugins.choose(Role.PROTOCOL, name, problems));
        for (Plugin plugin : plugins.of(Role.PROTOCOL)) {
            if (!offered.containsKey(plugin.name())) {
                choice.module(plugin, isWanted(plugin.name())).ifPresent(module -> add(plugin, module));
            }
        }
        if (offered.isEmpty() && wanted.isEmpty() && !problems.has(Plugins.key(Role.PROTOCOL))) {
            problems.add(
                    Plugins.key(Role.PROTOCOL),
                    "this node can run no protocol; name that of the cluster to see what it lacks, for instance"
                            + " protocol = omnipaxos");
        }
        return offered;
    }

    /** Returns the plugin of the election that the chosen protocol uses. Call it after {@link #find}. */
    Optional<Plugin> usedElection() {
        return choice.name(Role.LEADER_ELECTION)
                .filter(name -> wantedAsksForElection)
                .flatMap(name ->
                        plugins.choose(Role.LEADER_ELECTION, isAutomatic() ? AUTOMATIC_ELECTION : name, problems));
    }

    /** Directories and other nodes know a protocol by its name, so no other protocol may take that name. */
    private void addReplacement(Module module) {
        LentElection lent = new LentElection(election);
        try {
            ProtocolFactory factory = choice.wiring.make(ProtocolFactory.class, lent, module);
            offer(factory.name(), factory, lent);
            if (wanted.isPresent() && !isWanted(factory.name())) {
                choice.noteUnused(
                        "the protocol of the application is named " + factory.name() + ", but the configuration"
                                + " chooses " + wanted.get() + "; it runs only if the cluster changes to it");
            }
        } catch (RuntimeException | LinkageError e) {
            failed(e, lent);
        }
    }

    private void add(Plugin plugin, Module first) {
        LentElection lent = new LentElection(election);
        try {
            choice.build(
                            plugin,
                            first,
                            isWanted(plugin.name()),
                            module -> choice.wiring.make(ProtocolFactory.class, lent, module))
                    .ifPresent(factory -> offer(plugin.name(), factory, lent));
        } catch (RuntimeException | LinkageError e) {
            if (isWanted(plugin.name())) {
                failed(e, lent);
            } else {
                LOG.info("protocol {} is not offered: {}", plugin.name(), Wiring.sentence(e));
            }
        }
    }

    private void offer(String name, ProtocolFactory factory, LentElection lent) {
        offered.put(name, factory);
        wantedAsksForElection |= isWanted(name) && lent.asked();
        if (!isWanted(name) || lent.asked()) {
            return;
        }
        if (!isAutomatic()) {
            problems.add(
                    Plugins.key(Role.LEADER_ELECTION), name + " brings its own election; leave leader-election out");
        } else if (choice.overrides.changes(ElectionFactory.class)) {
            choice.noteUnused(name + " brings its own election, so it does not use that of the application");
        }
    }

    /** If the election is missing, reports that instead, unless its own problem is known. */
    private void failed(Throwable e, LentElection lent) {
        if (election.isPresent() || !lent.asked()) {
            choice.cannotBuild(Role.PROTOCOL, e);
        } else if (isAutomatic() && !plugins.has(Role.LEADER_ELECTION, AUTOMATIC_ELECTION)) {
            plugins.choose(Role.LEADER_ELECTION, AUTOMATIC_ELECTION, problems);
        }
    }
}
