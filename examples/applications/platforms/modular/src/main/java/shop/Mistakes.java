package shop;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.spi.plugin.Plugin;
import jakarta.inject.Inject;
import shop.state.Stock;

/** Prints what Quorate says about a state, a command, a plain class and a plugin in a package that is not open. */
public final class Mistakes {
    private long items;

    record Count() implements Command<Stock, Long> {
        @Override
        public Long apply(Stock stock, Context context) {
            return stock.items();
        }
    }

    static final class Freezer extends Stock.Shelf {
        private int degrees;
    }

    static final class Storage {
        @Inject
        private NodeId node;
    }

    public static void main(String[] args) {
        start(StateMachine.of(Mistakes::new), "file");
        start(Shop.MACHINE.command(3, Count.class), "file");
        start(Shop.MACHINE.value(3, Freezer.class), "file");
        start(Shop.MACHINE, "own");
    }

    private static void start(StateMachine<?> machine, String storage) {
        Plugin own = new Plugin(Plugin.Role.STORAGE, "own", Plugin.SPI_VERSION, settings -> new Storage()) {};
        String settings = """
                quorate {
                  cluster = shop, node = n1, protocol = raft, storage = STORAGE
                  members { n1 = "127.0.0.1:22021" }
                  storage-file.directory = data
                }
                """;
        try {
            Quorate.builder()
                    .with(own)
                    .start(ConfigFactory.parseString(settings.replace("STORAGE", storage)), machine)
                    .close();
        } catch (RuntimeException e) {
            System.out.println(e.getMessage());
        }
    }
}
