package io.quorate.internal.format;

import io.quorate.api.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Saves and loads states in memory. */
final class Snapshots {
    private Snapshots() {}

    static byte[] of(Application<?> application) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            application.save(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    static void load(Application<?> application, byte[] snapshot) {
        try {
            application.load(new ByteArrayInputStream(snapshot));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the state itself, for a test that changes it without a command. */
    static <S> S state(Application<S> application) {
        return application.ask(state -> state);
    }

    /** Returns the state that a release has after it has loaded a snapshot of an application. */
    static <S> S restarted(Application<?> application, StateMachine<S> release) {
        Application<S> next = new Application<>(release);
        load(next, of(application));
        return state(next);
    }
}
