package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateMachine;
import io.quorate.examples.recipes.Sales.BestSellers;
import io.quorate.examples.recipes.Sales.Line;
import io.quorate.examples.recipes.Sales.Sell;
import io.quorate.examples.recipes.Sales.Summary;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class SalesTest {
    @Test
    void aRemoteClientGetsTheBestSellersAndTheTotalOfAllSales() {
        var shop = TestCluster.of(1, Sales.MACHINE).client();
        for (Sell sell : List.of(new Sell("tea", 30), new Sell("milk", 40), new Sell("tea", 20), new Sell("salt", 5))) {
            shop.propose(sell).join().orThrow();
        }

        assertThat(shop.query(new BestSellers(2)).join().orThrow())
                .isEqualTo(new Summary(95, List.of(new Line("tea", 50), new Line("milk", 40))));
    }

    @Test
    void aServiceThatIsInUseGetsTheReportWithoutANewVersion() {
        StateMachine<Sql> without = StateMachine.stored(SqliteStore::open)
                .migration((db, context) -> db.update("create table sale(product text, cents integer)"))
                .command(1, Sell.class);
        var cluster = TestCluster.of(3, without);
        cluster.client().propose(new Sell("tea", 30)).join().orThrow();

        cluster.restart("n1", Sales.MACHINE);
        assertThat(cluster.replica("n1").query(new BestSellers(1)).join().orThrow())
                .isEqualTo(new Summary(30, List.of(new Line("tea", 30))));
    }
}
