package io.quorate.api;

/**
 * Receives a replica's applied commands, for example to keep a copy of the state in a database. See
 * {@link Replica#subscribe Replica.subscribe}.
 *
 * <p>Calls arrive one at a time on a dedicated thread, so they may block and use the replica.
 *
 * <p>This subscriber keeps a copy of a counter. The application stores each change of the copy together with its index:
 *
 * <pre>{@code
 * record Mirror(Client<Counter> client, Copy copy) implements Subscriber {
 *     public void applied(long index, Command<?, ?> command) {
 *         if (command instanceof Counter.Add add) {
 *             copy.add(add.amount(), index);
 *         }
 *     }
 *
 *     public void behind(long index) {
 *         if (!(client.query(new Counter.Sum(), index).join() instanceof Outcome.Decided<Long> sum)) {
 *             throw new IllegalStateException("no answer yet"); // The call is repeated.
 *         }
 *         copy.replace(sum.result(), sum.index());
 *         client.subscribe(sum.index(), this);
 *     }
 * }
 *
 * client.subscribe(copy.index(), new Mirror(client, copy));
 * }</pre>
 */
public interface Subscriber {
    /**
     * Handles one command. Store the index together with the command's effect. After a restart, subscribe after this index.
     * If this method throws, the replica redelivers the command after a second, unless {@link #behind} is due by then.
     *
     * @param index the command's log index, which increases with each command
     * @param command a command that this replica has applied. It is a copy, so this method may keep it
     * @throws RuntimeException to request redelivery
     */
    void applied(long index, Command<?, ?> command);

    /**
     * Called when this replica can no longer deliver the next command, which only its state still reflects. This is the
     * subscription's last call. Read the state, then subscribe after that read's index.
     *
     * @param index the minimum index that the state must reach. Until then, a new subscription ends in the same way
     * @throws RuntimeException to have the call retried after a second
     */
    void behind(long index);

    /**
     * Reports why the next command cannot be delivered. Quorate calls this overload, which by default calls
     * {@link #behind(long)}.
     *
     * @param index as there; 0 if the cluster has lost history, so that its indexes have other meanings
     * @param reason explains the cause to operators
     */
    default void behind(long index, String reason) {
        behind(index);
    }
}
