package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import shop.commands.Deliver;
import shop.state.Stock;

/** Maven puts Quorate on the module path, and the testkit on the class path. */
class ShopTest {
    @Test
    void theTestkitRunsTheStateMachineOfAModule() {
        assertEquals("shop", Stock.class.getModule().getName());
        var cluster = TestCluster.of(3, Shop.MACHINE);
        cluster.replica("n1").propose(new Deliver(40)).join().orThrow();
        cluster.restartFromSnapshot("n1");
        cluster.replica("n1").propose(new Deliver(2)).join().orThrow();
        assertEquals(42, cluster.replica("n1").read(Stock::items).join().orThrow());
    }

    @Test
    void allReplicasStayEqual() {
        StateMachineCheck.run(Shop.MACHINE, List.of(new Deliver(40), new Deliver(2)));
    }
}
