package seats;

import io.quorate.client.Clients;

/** Confirms each reservation. The arguments are addresses of nodes. */
public final class Mailer {
    public static void main(String[] args) {
        try (var seats = Clients.to(args).connect(Seats.MACHINE)) {
            var session = seats.session().join();
            while (true) {
                Seats.Mail mail = seats.watch(new Seats.NextMail()).join();
                System.out.println("mail to " + mail.owner() + ": seat " + mail.seat() + " is yours");
                session.propose(new Seats.Mailed(mail.seat())).join().orThrow();
            }
        }
    }
}
