package io.quorate.browser.nodes;

import io.quorate.api.Replica;
import io.quorate.spi.Ballot;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The nodes of one cluster and their network. One thread calls all methods; any thread may call {@link #millis}. */
public interface Nodes extends AutoCloseable {
    /** The setting {@code autopilot.replace-after} of nodes with the autopilot: the shortest that it allows. */
    int REPLACE_AFTER_MILLIS = 5_000;

    /** Returns the names of all nodes, also of those that are down. */
    List<String> names();

    /** Returns the replica of a node; empty if the node is down. */
    Optional<Replica<Counter>> replica(String name);

    /** Returns the ballot or term of a node; empty if the node is down or takes no part yet. */
    Optional<Ballot> round(String name);

    /** Returns the time of the nodes, since any moment. */
    double millis();

    /** Advances the time of simulated nodes. Real nodes run by themselves. */
    void advance(long millis);

    /** Lets time pass for these nodes alone. */
    void waitFor(long millis);

    /** Starts a node with an empty directory. The node waits until it becomes a member. */
    void add(String name);

    /** Stops a node and forgets it. */
    void remove(String name);

    /** Stops a node without a word to the others. */
    void kill(String name);

    /** Starts a node that is down, with its directory. */
    void restart(String name);

    /** Lets exactly these nodes stand still. */
    void pause(Set<String> names);

    /** Lets exactly these links lose all frames. */
    void cut(Set<Link> links);

    /** Stops all nodes and deletes their directories. */
    @Override
    void close();
}
