package io.quorate.examples.exchange;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Outcome;
import io.quorate.examples.exchange.Exchange.GetTotals;
import io.quorate.examples.exchange.Exchange.Place;
import io.quorate.examples.exchange.Exchange.Side;
import io.quorate.examples.exchange.Exchange.Totals;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Runs an {@link Exchange} on three nodes in this process, and places random orders. {@link TradeRecorder} consumes its trades. */
public final class ExchangeExample {
    private ExchangeExample() {}

    /** Trades until the process ends. The next run continues with the same data. */
    public static void main(String[] args) throws InterruptedException {
        Path data = Path.of("data", "exchange").toAbsolutePath();
        var members = Map.of("n1", "127.0.0.1:7471", "n2", "127.0.0.1:7472", "n3", "127.0.0.1:7473");
        try (var n1 = Quorate.start(config("n1", members, data), Exchange.MACHINE);
                var n2 = Quorate.start(config("n2", members, data), Exchange.MACHINE);
                var n3 = Quorate.start(config("n3", members, data), Exchange.MACHINE)) {
            System.out.println("Trading in " + data + ". Record the trades in another terminal: ./quorate trades");
            Random random = new Random();
            while (true) {
                n1.propose(randomOrder(Side.BUY, random)).join();
                n2.propose(randomOrder(Side.SELL, random)).join();
                if (n3.read(new GetTotals()::ask).join() instanceof Outcome.Decided<Totals> totals) {
                    System.out.println(totals.result());
                }
                Thread.sleep(500);
            }
        }
    }

    static Place randomOrder(Side side, Random random) {
        Instant goodTill = Instant.now().plusSeconds(random.nextInt(1, 10));
        return new Place(side, random.nextInt(98, 103), random.nextInt(1, 10), goodTill);
    }

    /** Configures a node that lets clients on this machine read trades, and nothing else. */
    static Config config(String node, Map<String, String> members, Path data) {
        Map<String, Object> settings = Map.ofEntries(
                Map.entry("cluster", "exchange"),
                Map.entry("node", node),
                Map.entry("protocol", "omnipaxos"),
                Map.entry("members", members),
                Map.entry("storage-file.directory", data.resolve(node).toString()),
                Map.entry("clients.allow.anonymous", List.of("Trade")));
        return ConfigFactory.parseMap(settings).atKey("quorate");
    }
}
