package shop.narrow;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.StateMachine;
import io.quorate.spi.plugin.Plugin;
import shop.narrow.commands.Pay;
import shop.narrow.plugin.Cautious;

/** Runs a node whose packages are open or exported only to the module that uses them. */
public final class Till {
    private long cents;

    public long add(long amount) {
        return cents += amount;
    }

    public static void main(String[] args) {
        String settings = """
                quorate {
                  cluster = till, node = n1, protocol = raft, reconfiguration = cautious
                  members { n1 = "127.0.0.1:22021" }
                  storage-file.directory = data
                }
                """;
        Plugin policy = new Plugin(Plugin.Role.RECONFIGURATION, "cautious", Plugin.SPI_VERSION, own -> new Cautious()) {};
        StateMachine<Till> machine = StateMachine.of(Till::new).command(1, Pay.class);
        try (var node = Quorate.builder().with(policy).start(ConfigFactory.parseString(settings), machine)) {
            node.session().join().propose(new Pay(42)).join().orThrow();
            node.snapshot().join();
        }
        try (var node = Quorate.builder().with(policy).start(ConfigFactory.parseString(settings), machine)) {
            System.out.println("after a restart: " + node.read(till -> till.cents).join().orThrow());
        }
    }
}
