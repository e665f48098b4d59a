package io.quorate.cli;

import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;

/** Tells the operator why a command waits, when it dials a silent address again. Used by one thread. */
final class ReportingDialer implements Dialer {
    private final Dialer dialer;
    private final PrintWriter errors;
    private Optional<String> silence = Optional.empty();

    ReportingDialer(Dialer dialer, PrintWriter errors) {
        this.dialer = dialer;
        this.errors = errors;
    }

    @Override
    public Conversation dial(String address, Duration patience) throws IOException {
        if (silence.isPresent()) {
            errors.println(AnswerPrinter.printable("quorate: no answer from " + address + " yet (" + silence.get()
                    + "); trying again until --timeout is over"));
            errors.flush();
            silence = Optional.empty();
        }
        try {
            return dialer.dial(address, patience);
        } catch (SocketTimeoutException e) {
            silence = Optional.of(String.valueOf(e.getMessage()));
            throw e;
        }
    }
}
