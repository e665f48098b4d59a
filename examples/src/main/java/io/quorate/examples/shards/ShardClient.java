package io.quorate.examples.shards;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Routes each key to its group. The client of a group finds the replicas among the nodes, and follows them when they
 * move. Any thread may use it.
 *
 * @param <S> the type of the state
 */
public final class ShardClient<S> implements AutoCloseable {
    private final List<Client<S>> clients = new ArrayList<>();
    private volatile boolean confirmed;

    /** Connects in the background. Pass the {@code host:port} of all nodes, because each has only some groups. */
    public ShardClient(Collection<String> nodes, int groups, StateMachine<S> machine) {
        for (int group = 0; group < groups; group++) {
            String suffix = "/" + group;
            String[] addresses = nodes.stream().map(node -> node + suffix).toArray(String[]::new);
            clients.add(Clients.to(addresses).open(SameGroups.addedTo(machine, groups)));
        }
    }

    /**
     * Returns the client for all commands and queries about a key. There is no order between two groups. Until a node has
     * confirmed the number of groups, each call blocks for one query.
     *
     * @throws IllegalStateException if the nodes have another number of groups, or do not answer that query
     */
    public Client<S> of(String key) {
        Client<S> client = clients.get(Placement.group(key, clients.size()));
        if (!confirmed) {
            Outcome<Boolean> answer = client.query(new SameGroups<S>()).join();
            if (!(answer instanceof Outcome.Decided)) {
                throw new IllegalStateException(
                        "no node confirms that shards.groups is " + clients.size() + ": " + answer);
            }
            confirmed = true;
        }
        return client;
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
    }
}
