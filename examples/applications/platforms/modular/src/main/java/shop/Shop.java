package shop;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import shop.commands.Deliver;
import shop.state.Stock;

/** Runs two nodes with TLS in the working directory, takes snapshots, and starts the nodes again. */
public final class Shop {
    static final StateMachine<Stock> MACHINE =
            StateMachine.of(Stock::new).command(1, Deliver.class).value(2, Stock.Shelf.class);

    public static void main(String[] args) {
        try (var n1 = start("n1");
                var n2 = start("n2")) {
            n1.propose(new Deliver(40)).join().orThrow();
            n2.propose(new Deliver(1)).join().orThrow();
            n1.snapshot().join();
            n2.snapshot().join();
        }
        try (var n1 = start("n1");
                var n2 = start("n2")) {
            n1.propose(new Deliver(1)).join().orThrow();
            System.out.println("after a restart: " + n2.read(Stock::items).join().orThrow());
        }
    }

    private static Replica<Stock> start(String node) {
        String settings = """
                quorate {
                  cluster = shop
                  node = NODE
                  protocol = raft
                  members { n1 = "127.0.0.1:22021", n2 = "127.0.0.1:22022" }
                  storage-file.directory = data/NODE
                  transport-tcp.tls.directory = certs/NODE
                }
                """;
        return Quorate.start(ConfigFactory.parseString(settings.replace("NODE", node)), MACHINE);
    }
}
