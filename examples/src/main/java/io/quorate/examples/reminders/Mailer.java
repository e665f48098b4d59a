package io.quorate.examples.reminders;

import io.quorate.api.Client;
import io.quorate.examples.reminders.Reminders.Mail;
import io.quorate.examples.reminders.Reminders.NextMail;
import io.quorate.examples.reminders.Reminders.Sent;
import io.quorate.store.sqlite.Sql;
import java.util.function.Consumer;

/** Sends the mails in the outbox of {@link Reminders}, each at least once. */
final class Mailer {
    private Mailer() {}

    /** Waits for a mail, and sends it. If this method throws or its process dies, the mail can be sent again. */
    static void sendNext(Client<Sql> client, Consumer<Mail> mailServer) {
        Mail mail = client.watch(new NextMail()).join();
        mailServer.accept(mail);
        client.propose(new Sent(mail.id())).join().orThrow(); // Deletes the row.
    }
}
