package io.quorate.internal.format;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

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

    /** Writes the view of an application, which must offer one. */
    static byte[] ofView(Application<?> application) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Frozen view = application.freeze().orElseThrow()) {
            view.save(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Returns the bytes that replicas compare. */
    static byte[] compared(Application<?> application) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            application.save(SnapshotNotes.without(out));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Returns an application whose state has had a change. */
    static <S> Application<S> with(StateMachine<S> machine, Consumer<S> change) {
        Application<S> application = new Application<>(machine);
        change.accept(state(application));
        return application;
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
