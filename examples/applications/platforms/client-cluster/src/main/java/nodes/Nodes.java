package nodes;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CertifiedName.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import tickets.Tickets;

/** Runs two clusters of one node in the working directory, one of them with certificates, until the process ends. */
public final class Nodes {
    public static void main(String[] args) throws IOException, InterruptedException {
        Instant from = Instant.now().minusSeconds(60);
        Instant until = from.plusSeconds(3_600);
        CertificateAuthority authority = CertificateAuthority.create(from);
        authority.issue(new CertifiedName("tickets", Role.NODE, "n1"), from, until).write(Path.of("n1"));
        authority.issue(new CertifiedName("tickets", Role.CLIENT, "kiosk"), from, until).write(Path.of("kiosk"));

        start(22031, "clients.allow.anonymous = [Draw]");
        start(22032, "clients.allow.kiosk = [Draw], transport-tcp.tls.directory = n1");
        System.out.println("the nodes serve");
        Thread.currentThread().join();
    }

    private static void start(int port, String more) {
        String settings = """
                quorate {
                  cluster = tickets
                  node = n1
                  protocol = raft
                  members.n1 = "127.0.0.1:PORT"
                  storage-file.directory = data-PORT
                  MORE
                }
                """.replace("PORT", Integer.toString(port)).replace("MORE", more);
        var replica = Quorate.start(ConfigFactory.parseString(settings), Tickets.MACHINE);
        replica.session().join(); // Waits for the election.
    }
}
