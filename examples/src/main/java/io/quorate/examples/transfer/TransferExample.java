package io.quorate.examples.transfer;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Accounts on three nodes. After a lost answer, the client repeats the transfer on another node. It is applied only
 * once.
 */
public final class TransferExample {
    private final TreeMap<String, Long> balances = new TreeMap<>();

    /** Moves money, and returns the receiver's new balance. */
    public record Transfer(String from, String to, long amount) implements Command<TransferExample, Long> {
        @Override
        public Long apply(TransferExample accounts, Context context) {
            accounts.balances.merge(from, -amount, Long::sum);
            return accounts.balances.merge(to, amount, Long::sum);
        }
    }

    /** Returns the balance of an account. */
    public long balance(String account) {
        return balances.getOrDefault(account, 0L);
    }

    /** Transfers money through n1, ignores the answer, and repeats the transfer through n2. */
    public static void main(String[] args) throws IOException {
        var machine = StateMachine.of(TransferExample::new).command(1, Transfer.class);
        Path data = Files.createTempDirectory("accounts");
        var members = Map.of("n1", "127.0.0.1:7421", "n2", "127.0.0.1:7422", "n3", "127.0.0.1:7423");
        try (var n1 = Quorate.start("n1", members, data.resolve("n1"), machine);
                var n2 = Quorate.start("n2", members, data.resolve("n2"), machine);
                var n3 = Quorate.start("n3", members, data.resolve("n3"), machine)) {
            // @start region=retry
            var transfer = new Transfer("alice", "bob", 30);
            var session = n1.session().join();
            SessionToken token = session.token(); // store the token together with the order
            session.propose(transfer).join(); // assume that this answer is lost

            long bob = n2.session(token).propose(transfer).join().orThrow();
            // @end region=retry
            long read = n3.read(accounts -> accounts.balance("bob")).join().orThrow();
            System.out.println("n2 answers " + bob + ", n3 reads " + read);
        }
    }
}
