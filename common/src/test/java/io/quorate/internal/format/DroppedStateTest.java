package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The end of a state that a snapshot replaces. */
@Isolated("The JVM may skip System.gc() while other tests run")
class DroppedStateTest {
    static class Resource implements AutoCloseable {
        transient int closes;

        @Override
        public void close() {
            closes++;
        }
    }

    /** A format without content, whose {@code load} calls a function. */
    private record Loading<S>(Supplier<S> loaded) implements SnapshotFormat<S> {
        @Override
        public void save(S state, OutputStream out) {}

        @Override
        public S load(InputStream in) {
            return loaded.get();
        }

        @Override
        public Optional<Frozen> freeze(S state) {
            return Optional.of(out -> {});
        }
    }

    record Touch() implements Command<Resource, Void> {
        @Override
        public Void apply(Resource state, Context context) {
            return null;
        }
    }

    private static void reload(Application<?> application) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        application.save(out);
        application.load(new ByteArrayInputStream(out.toByteArray()));
    }

    @Test
    void theOldStateIsGarbageWhileTheNewOneIsLoaded() throws IOException {
        List<WeakReference<Object>> old = new ArrayList<>();
        Application<Object> application =
                new Application<>(StateMachine.of(Object::new).snapshots(new Loading<>(() -> {
                    // The JVM may skip a collection, for instance while another thread reads a jar.
                    for (int attempt = 0; attempt < 20 && !old.get(0).refersTo(null); attempt++) {
                        System.gc();
                    }
                    return old.get(0).refersTo(null) ? "one state" : "two states";
                })));
        old.add(application.ask(WeakReference::new));
        reload(application);
        assertThat(application.<Object>ask(state -> state)).isEqualTo("one state");
    }

    @Test
    void theOldStatesOfTheApplicationAndItsPartsAreClosedOnce() throws IOException {
        StateMachine<Resource> part = StateMachine.of(Resource::new).command(1, Touch.class);
        Application<Resource> application =
                new Application<>(StateMachine.of(Resource::new).with(1, part));
        reload(application);
        application.apply(new Touch(), null);
        List<Application<Resource>> both = List.of(application, application.part(part));
        List<Resource> old = both.stream().map(DroppedStateTest::state).toList();
        reload(application);
        assertThat(both).extracting(one -> state(one).closes).containsExactly(0, 0);
        reload(application);
        assertThat(old).extracting(one -> one.closes).containsExactly(1, 1);
    }

    /** Each restart with a snapshot drops such states, which may hold a resource of the application. */
    @Test
    void aStateThatNoCommandAndNoSnapshotHasTouchedStaysOpen() throws IOException {
        StateMachine<Resource> part = StateMachine.of(Resource::new);
        Application<Resource> application =
                new Application<>(StateMachine.of(Resource::new).with(1, part));
        List<Resource> untouched = new ArrayList<>(List.of(state(application), state(application.part(part))));
        reload(application);
        untouched.add(state(application.part(part)));
        reload(application);
        assertThat(untouched).extracting(one -> one.closes).containsExactly(0, 0, 0);
    }

    private static Resource state(Application<Resource> application) {
        return application.ask(state -> state);
    }

    @Test
    void aStateStaysOpenWhileAViewOfItIsWritten() throws IOException {
        Application<Resource> application =
                new Application<>(StateMachine.of(Resource::new).snapshots(new Loading<>(Resource::new)));
        reload(application);
        Resource old = state(application);
        application.freeze().orElseThrow().close();
        Frozen view = application.freeze().orElseThrow();
        reload(application);
        assertThat(old.closes).isZero();
        view.close();
        assertThat(old.closes).isOne();
    }

    @Test
    void anObjectThatTheApplicationUsesForEveryStateStaysOpen() throws IOException {
        Resource database = new Resource();
        Application<Resource> application =
                new Application<>(StateMachine.of(() -> database).snapshots(new Loading<>(() -> database)));
        reload(application);
        reload(application);
        assertThat(database.closes).isZero();
    }

    /** The supplier may lock a file, or empty the directory of the live state. */
    @Test
    void aLoadWithAFormatOfTheApplicationCreatesNoEmptyState() throws IOException {
        List<Resource> created = new ArrayList<>();
        Supplier<Resource> counting = () -> {
            created.add(new Resource());
            return created.get(created.size() - 1);
        };
        Application<Resource> application = new Application<>(
                StateMachine.of(counting).command(1, Touch.class).snapshots(new Loading<>(Resource::new)));
        application.apply(new Touch(), null);
        reload(application);
        assertThat(created).extracting(one -> one.closes).containsExactly(1);
    }

    @Test
    void aStateThatCannotBeClosedIsReplacedAnyway() throws IOException {
        Resource next = new Resource();
        Supplier<Resource> broken = () -> new Resource() {
            @Override
            public void close() {
                throw new AssertionError("cannot close");
            }
        };
        Application<Resource> application = new Application<>(
                StateMachine.of(broken).command(1, Touch.class).snapshots(new Loading<>(() -> next)));
        application.apply(new Touch(), null);
        reload(application);
        assertThat(state(application)).isSameAs(next);
    }
}
