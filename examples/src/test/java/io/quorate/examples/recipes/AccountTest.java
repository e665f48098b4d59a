package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.examples.recipes.Account.First;
import io.quorate.examples.recipes.Account.Second;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccountTest {
    /** The mistake: this release has a new version, but its command does not ask for the version. */
    static final class Careless {
        record Withdraw(int cents) implements Command<Account, Long> {
            @Override
            public Long apply(Account account, Context context) {
                account.cents -= cents + 5L;
                return account.cents;
            }
        }

        static final StateMachine<Account> MACHINE =
                StateMachine.of(Account::new).command(1, Withdraw.class).version(2);

        private Careless() {}
    }

    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private static List<Long> balances(TestCluster<Account> cluster) {
        return NODES.stream()
                .map(node -> cluster.replica(node)
                        .read(account -> account.cents)
                        .join()
                        .orThrow())
                .toList();
    }

    @Test
    void theFeeBeginsOnAllReplicasWhenTheLastNodeIsUpgraded() {
        // @start region=test
        var cluster = TestCluster.of(3, First.MACHINE);
        var oldClient = cluster.client();
        oldClient.propose(new First.Withdraw(100)).join().orThrow();

        cluster.restart("n1", Second.MACHINE); // Replays the first withdrawal with the new code.
        oldClient.propose(new First.Withdraw(100)).join().orThrow();
        assertThat(balances(cluster)).containsExactly(800L, 800L, 800L);

        cluster.restart("n2", Second.MACHINE);
        cluster.restart("n3", Second.MACHINE);
        cluster.advance(Duration.ofSeconds(1)); // The cluster switches to version 2.
        oldClient.propose(new First.Withdraw(100)).join().orThrow();
        cluster.restart("n1", Second.MACHINE); // Replays the commands of both versions.
        assertThat(balances(cluster)).containsExactly(695L, 695L, 695L);
        // @end region=test
    }

    @Test
    void theConditionMayGoWhenEachLogStartsAfterTheSwitch() {
        var cluster = TestCluster.of(1, First.MACHINE);
        cluster.replica("n1").propose(new First.Withdraw(100)).join().orThrow();
        cluster.restart("n1", Second.MACHINE);
        cluster.advance(Duration.ofSeconds(1));
        Replica<Account> node = cluster.replica("n1");
        assertThat(node.status().version()).isEqualTo(2);

        long decided = node.status().decided();
        while (node.status().base() <= decided) {
            Stream.generate(() -> node.propose(new Second.Withdraw(1)))
                    .limit(2_000)
                    .toList()
                    .forEach(outcome -> outcome.join().orThrow());
            node.snapshot().join();
            cluster.advance(Duration.ofSeconds(1));
        }
        long cents = node.propose(new Second.Withdraw(1)).join().orThrow();

        cluster.restart("n1", Careless.MACHINE);
        assertThat(cluster.replica("n1").read(account -> account.cents).join().orThrow())
                .isEqualTo(cents);
    }

    @Test
    void withoutTheConditionAReplayAndEachNewCommandLetTheReplicasDiffer() {
        var cluster = TestCluster.of(3, First.MACHINE);
        var oldClient = cluster.client();
        oldClient.propose(new First.Withdraw(100)).join().orThrow();

        cluster.restart("n1", Careless.MACHINE);
        assertThat(balances(cluster)).containsExactly(895L, 900L, 900L);
        oldClient.propose(new First.Withdraw(100)).join().orThrow();
        assertThat(balances(cluster)).containsExactly(790L, 800L, 800L);
    }
}
