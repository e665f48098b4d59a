package io.quorate.api;

/**
 * Receives the applied commands of a replica, for example to keep a copy of the state in a database. See
 * {@link Replica#subscribe}.
 *
 * <p>The replica calls it on a thread that does nothing else. So it may block, and may use the replica. The next call
 * comes after the last one has returned.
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
public interface Subscriber extends SubscriptionEnd {
    /**
     * Handles one command. Store the index together with the effect of the command. After a restart, subscribe after
     * this index.
     *
     * @param index the position of the command in the log; higher than that of all commands before it
     * @param command a command that this replica has applied. It is a copy, so this method may keep it
     * @throws RuntimeException lets the replica deliver the same command again after a second, unless
     *     {@link #behind} is due by then
     */
    void applied(long index, Command<?, ?> command);

    /**
     * Called when this replica cannot deliver the next command any more. Only its state contains the command. This is
     * the last call of the subscription. Read the state, and then subscribe after the index of that read.
     *
     * @param index the index that the state must reach at least. Until then, a new subscription ends in the same way
     * @throws RuntimeException lets the replica repeat the call after a second
     */
    @Override
    void behind(long index);
}
