package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimNeighbour;
import io.quorate.testkit.sim.SimNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The application of a {@link Life}, and its users. */
public interface LifeService {
    /**
     * Makes the service of each run.
     *
     * @param releases the number of its releases
     * @param application the first release of a user's application; empty for the {@code Ledger}
     * @param part the state machine for {@code Ingredient.PART}
     */
    record Maker(
            int releases,
            Optional<StateMachine<?>> application,
            Optional<StateMachine<?>> part,
            Function<Life, LifeService> service) {}

    /** Sets the release of a machine for its next start. They count from 1. */
    void install(SimNode machine, int release);

    int releaseOf(SimNode machine);

    /** Returns the version that must come into force if all members have a release. */
    int versionOf(int release);

    /** Starts the users. */
    default void begin() {}

    /** Decides if the last release comes before the first step. Few plans have enough upgrades before their other steps. */
    boolean beginsWithUpgrade();

    /** Lets some users make calls. */
    void work();

    /** Lets users make the calls that should meet a fault or a restart, which follows at once. */
    default void beforeTrouble() {}

    /** Lets the connections of the users fail at random for some time. */
    default void disturb(long millis) {}

    /** Returns the addresses that the remote clients were given. */
    default List<NodeId> givenAddresses() {
        return List.of();
    }

    /** Lets the remote clients that the cluster serves also reach another one. */
    default void learnOf(SimNeighbour neighbour) {}

    /** Breaks the connection of each remote client. */
    default void reconnect() {}

    /** Ends the calls that keep a replica from serving: slow queries, and commands that throw. */
    default void calm() {}

    /** Makes a write that every release can apply. */
    Operation propose(String node);

    /** Returns the index of the last command that a user knows to be decided. */
    long acknowledged();

    /** Notes that all nodes are down, and that entries are about to be lost. */
    default void stopped() {}

    /** Notes that the cluster has lost the entries after an index. */
    default void lost(long kept) {}

    /** Notes the cluster whose backup the next one begins with. Only the clients of that cluster follow. */
    default void restoredFrom(String original) {}

    /** Checks after all faults that each user is served, and that each call ends. */
    default void finish() {}
}
