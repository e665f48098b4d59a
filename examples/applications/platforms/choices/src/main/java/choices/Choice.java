package choices;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;

/** Decides a command in a cluster of two nodes, whose configuration has the argument as one more line. */
public final class Choice {
    private static final String SETTINGS = """
            quorate {
              cluster = choices
              node = %1$s
              protocol = omnipaxos
              members { n1 = "127.0.0.1:22041", n2 = "127.0.0.1:22042" }
              storage-file.directory = data/%1$s
              %2$s
            }
            """;

    public static final class Count {
        private long value;
    }

    public record Add(long amount) implements Command<Count, Long> {
        @Override
        public Long apply(Count count, Context context) {
            return count.value += amount;
        }
    }

    public static void main(String[] args) {
        try (Replica<Count> first = start("n1", args[0]);
                Replica<Count> second = start("n2", args[0])) {
            first.session().join(); // Waits for the election.
            System.out.println("the count is " + second.propose(new Add(42)).join().orThrow());
        }
    }

    private static Replica<Count> start(String node, String line) {
        return Quorate.start(
                ConfigFactory.parseString(SETTINGS.formatted(node, line)),
                StateMachine.of(Count::new).command(1, Add.class));
    }
}
