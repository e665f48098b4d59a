package tickets;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import java.nio.file.Path;

/** Draws a number from a cluster, and ends. */
public final class Tickets {
    public static final StateMachine<Tickets> MACHINE =
            StateMachine.of(Tickets::new).command(1, Draw.class);

    private long last;

    record Draw() implements Command<Tickets, Long> {
        @Override
        public Long apply(Tickets tickets, Context context) {
            return ++tickets.last;
        }
    }

    /** Takes the address of a node and, for TLS, the directory with a certificate. */
    public static void main(String[] args) {
        Clients cluster = args.length > 1 ? Clients.to(args[0]).tls(Path.of(args[1])) : Clients.to(args[0]);
        try (Client<Tickets> tickets = cluster.connect(MACHINE)) {
            System.out.println("ticket " + tickets.propose(new Draw()).join().orThrow());
        }
    }
}
