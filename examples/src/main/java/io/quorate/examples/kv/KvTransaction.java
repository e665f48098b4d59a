package io.quorate.examples.kv;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;

/**
 * Several commands in one entry of the log, so that no client and no crash can come between them. As in Redis, a
 * command that fails does not undo or stop the others. The result is a {@link Reply.Many} with the reply of each command.
 *
 * @param commands the reads and writes, in order
 */
public record KvTransaction(List<KvCommand> commands) implements Command<KvStore, Reply> {
    /** The store with transactions. They are refused until all members can read them. */
    public static final StateMachine<KvStore> MACHINE =
            KvStore.MACHINE.version(2).command(9, KvTransaction.class);

    /** Copies the list. */
    public KvTransaction {
        commands = List.copyOf(commands);
    }

    @Override
    public Reply apply(KvStore store, Context context) {
        List<Reply> replies = new ArrayList<>();
        for (KvCommand command : commands) {
            replies.add(command.op().isWrite() ? store.write(command) : store.read(command));
        }
        return new Reply.Many(replies);
    }
}
