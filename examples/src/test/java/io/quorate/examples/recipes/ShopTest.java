package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.examples.recipes.Shop.AddLine;
import io.quorate.examples.recipes.Shop.Article;
import io.quorate.examples.recipes.Shop.Line;
import io.quorate.examples.recipes.Shop.Offer;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShopTest {
    private static final List<Command<Shop, ?>> COMMANDS = List.of(
            new Offer("tea", new Article("Green tea", 300)),
            new AddLine(1, new Line("tea", 2)),
            new AddLine(2, new Line("tea", 10)),
            new AddLine(1, new Line("tea", 1)),
            new Offer("tea", new Article("Green tea", 400)));

    @Test
    void eachOrderHasItsOwnLinesAndSeesTheReplacedArticleAfterARestart() {
        StateMachineCheck.run(Shop.MACHINE, COMMANDS);

        TestCluster<Shop> cluster = TestCluster.of(1, Shop.MACHINE);
        COMMANDS.forEach(
                command -> cluster.replica("n1").propose(command).join().orThrow());
        cluster.restartFromSnapshot("n1");

        assertThat(cluster.replica("n1")
                        .read(shop -> List.of(shop.total(1), shop.total(2)))
                        .join()
                        .orThrow())
                .containsExactly(1_200L, 4_000L);
    }
}
