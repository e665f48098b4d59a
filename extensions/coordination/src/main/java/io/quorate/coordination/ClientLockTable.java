package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.coordination.CoordinationState.Withdraw;
import io.quorate.coordination.internal.HeldLock;
import io.quorate.coordination.internal.LockTable;
import java.util.List;
import java.util.UUID;

/** Sends the requests of operators to the cluster. */
final class ClientLockTable extends LockTable {
    private final Client<CoordinationState> client;

    ClientLockTable(Client<?> client) {
        this.client = client.part(CoordinationState.MACHINE);
    }

    @Override
    protected List<HeldLock> page(String from, int skipped, int max) {
        return HeldLocks.read(
                decided(client.query(new HeldLocks(from, skipped, max)).join()));
    }

    @Override
    protected void withdraw(String name, UUID request) {
        decided(client.propose(new Withdraw(name, request)).join());
    }

    private <R> R decided(Outcome<R> outcome) {
        if (outcome instanceof Outcome.Decided<R> decided) {
            return decided.result();
        } else if (outcome instanceof Outcome.Dropped<R> dropped) {
            throw new Failure(dropped.reason(), !dropped.isRetryable());
        }
        throw new Failure(
                outcome instanceof Outcome.Unknown<R> unknown ? unknown.reason() : "the node is busy, or does not lead",
                false);
    }
}
