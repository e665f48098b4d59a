package io.quorate.internal.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private static final class Client extends FairQueue.Source {
        private final double cost;
        private final long due;

        Client(double cost, long due) {
            this.cost = cost;
            this.due = due;
        }
    }

    private final FairQueue<Client> queue = new FairQueue<>();

    /** Returns the order of some turns among clients that always have a further request. */
    private List<Client> turns(int count, Client... clients) {
        List<Client> order = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List.of(clients).forEach(client -> queue.add(client, client.cost, client.due));
            order.add(queue.peek());
            queue.served(queue.peek().cost);
        }
        return order;
    }

    @Test
    void aLightClientHardlyWaitsBehindOlderRequests() {
        Client importer = new Client(0.1, 1);
        Client payer = new Client(0.001, 500);
        turns(100, importer);
        assertThat(turns(5, importer, payer)).contains(payer);
    }

    @Test
    void mostWorkGoesToTheEarliestDeadline() {
        Client urgent = new Client(0.1, 1);
        assertThat(turns(100, urgent, new Client(0.1, 500)).stream().filter(urgent::equals))
                .hasSizeBetween(74, 76);
    }

    @Test
    void anEarlierBurstIsSoonForgotten() {
        Client former = new Client(0.1, 500);
        Client importer = new Client(0.1, 1);
        turns(1_000, importer, former);
        assertThat(turns(200, importer, former, new Client(0.1, 0)).subList(100, 200))
                .contains(importer);
    }

    @Test
    void aFewCheapRequestsCountAsLight() {
        Client payer = new Client(0.001, 500);
        queue.add(payer, payer.cost, payer.due);
        assertThat(queue.isLight(payer, 5)).isTrue();
        assertThat(queue.isLight(payer, 500)).isFalse();
    }
}
