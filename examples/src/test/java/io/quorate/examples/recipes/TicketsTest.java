package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.recipes.Tickets.Put;
import io.quorate.examples.recipes.Tickets.Ticket;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TicketsTest {
    private static final List<Put> COMMANDS = List.of(
            new Put(2, new Ticket("bob", "printer")),
            new Put(1, new Ticket("ann", "login")),
            new Put(1, new Ticket("bob", "login")));

    @Test
    void theIndexIsTheSameAfterARestartFromASnapshot() {
        StateMachineCheck.run(Tickets.MACHINE, COMMANDS, tickets -> tickets.byOwner.toString());

        TestCluster<Tickets> cluster = TestCluster.of(1, Tickets.MACHINE);
        COMMANDS.forEach(
                command -> cluster.replica("n1").propose(command).join().orThrow());
        cluster.restartFromSnapshot("n1");

        assertThat(cluster.replica("n1")
                        .read(tickets -> tickets.byOwner.toString())
                        .join()
                        .orThrow())
                .isEqualTo("{bob=[1, 2]}");
    }
}
