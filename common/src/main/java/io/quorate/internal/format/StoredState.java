package io.quorate.internal.format;

import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.spi.MalformedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The store of an application, and the ways in which a snapshot gets into it.
 *
 * @param <S> the type of the state
 */
public final class StoredState<S> {
    private final Store.Opener<S> opener;
    private final Optional<Former<?, S>> former;

    /** Null until it is opened. */
    private Store<S> store;

    private boolean canRollBack;
    private Runnable closeViews = () -> {};

    /** The application's conversion from a state in memory has thrown. */
    public static final class ConversionException extends RuntimeException {
        ConversionException(RuntimeException cause) {
            super("the function of convertingFrom has thrown " + cause, cause);
        }
    }

    /** Work on the store. */
    interface Step {
        void run() throws IOException;
    }

    /** The state that earlier releases had in memory. */
    private record Former<M, S>(Application<M> application, BiConsumer<? super M, ? super S> copy) {
        static <M, S> Former<M, S> of(StateMachine.Conversion<M, S> conversion, TypeProblems problems) {
            return new Former<>(new Application<>(conversion.machine(), problems), conversion.copy());
        }

        void convert(InputStream in, S target) throws IOException {
            application.drop();
            M earlier = application.loadOwn(in);
            try {
                copy.accept(earlier, target);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } catch (RuntimeException e) {
                throw new ConversionException(e);
            }
            application.drop();
        }
    }

    StoredState(StateMachine<S> machine, TypeProblems problems) {
        this.opener = machine.store().orElseThrow();
        this.former = machine.conversion().map(conversion -> Former.of(conversion, problems));
    }

    Optional<Application<?>> former() {
        return former.map(Former::application);
    }

    /** Opens the store. Nothing may use the state before. */
    public void open(Path directory) throws IOException {
        store = Objects.requireNonNull(opener.open(directory), "the opener has returned no store");
    }

    /** Finds out whether the store can roll back. Its transaction must be empty. */
    public boolean tryRollback() throws IOException {
        canRollBack = store.rollback();
        return canRollBack;
    }

    boolean canRollBack() {
        return canRollBack;
    }

    public Store<S> store() {
        return store;
    }

    /** Sets the task that closes the views of reports, before the content is replaced and before the store is closed. */
    public void closeViewsWith(Runnable task) {
        closeViews = task;
    }

    /** Closes the store if it was opened, without a commit. Idempotent. */
    public void close() throws IOException {
        Store<S> open = store;
        store = null;
        if (open != null) {
            closeViews.run();
            open.close();
        }
    }

    /** Replaces the content by the rest of a snapshot, which a store or an application in memory has written. */
    void load(InputStream in, boolean isOfStore, Step beforeConversion) throws IOException {
        if (!isOfStore && former.isEmpty()) {
            throw new MalformedException("it contains a state in memory: add .convertingFrom(...) to the state machine"
                    + " (docs/databases.md)");
        }
        closeViews.run();
        store.clear();
        if (isOfStore) {
            store.load(in);
        } else {
            beforeConversion.run();
            former.get().convert(in, store.state());
        }
        store.check();
    }
}
