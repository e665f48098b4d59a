package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.AfterLoad;
import io.quorate.api.Retired;
import io.quorate.api.StateMachine;
import io.quorate.system.states.Allowlists.Allow;
import io.quorate.system.states.Allowlists.Allowlist;
import io.quorate.system.states.OrderBooks.Book;
import io.quorate.system.states.OrderBooks.Fill;
import io.quorate.system.states.OrderBooks.Order;
import io.quorate.system.states.OrderBooks.Place;
import io.quorate.testkit.TestCluster;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the steps of Troubleshooting for a state that snapshots do not restore. */
@Tag("slow")
class CorrectedStateTest {
    @Retired("bids")
    static final class DerivedQueue extends Book {
        final transient TreeSet<String> bids = new TreeSet<>();

        @AfterLoad
        void rebuild() {
            byId.keySet().stream().filter(id -> byId.get(id).open == 10).forEach(bids::add);
        }

        @Override
        void enqueue(String id) {
            bids.add(id);
        }

        @Override
        Order first() {
            return byId.get(bids.pollFirst());
        }
    }

    private static List<Integer> openAmounts(TestCluster<Book> cluster) {
        return Stream.of("n1", "n2", "n3")
                .map(node -> cluster.replica(node)
                        .read(book -> book.byId.get("a").open)
                        .join()
                        .orThrow())
                .toList();
    }

    @Test
    void aSharedOrderSurvivesSnapshotsAndTheRetirementOfItsSecondPlace() {
        TestCluster<Book> cluster = TestCluster.of(
                3, OrderBooks.of(OrderBooks.QueueOfOrders::new).machine().get());
        cluster.replica("n3").propose(new Place("a")).join().orThrow();
        cluster.restartFromSnapshot("n1");
        cluster.restartFromSnapshot("n2");
        cluster.replica("n3").propose(new Fill(3)).join().orThrow();
        assertThat(openAmounts(cluster)).containsExactly(7, 7, 7);

        StateMachine<Book> corrected =
                OrderBooks.of(DerivedQueue::new).machine().get();
        List.of("n1", "n2", "n3").forEach(node -> cluster.restart(node, corrected));

        assertThat(openAmounts(cluster)).containsExactly(7, 7, 7);
    }

    @Test
    void aStateWithAnObjectOfItsOwnLoadsTheDataOfAnInjectedOne() {
        TestCluster<Allowlist> cluster =
                TestCluster.of(1, Allowlists.sharedDefault().machine().get());
        cluster.replica("n1").propose(new Allow("ann")).join().orThrow();
        cluster.replica("n1").snapshot().join();

        cluster.restart("n1", Allowlists.own().machine().get());

        assertThat(cluster.replica("n1")
                        .read(list -> List.copyOf(list.names()))
                        .join()
                        .orThrow())
                .containsExactly("ann");
    }
}
