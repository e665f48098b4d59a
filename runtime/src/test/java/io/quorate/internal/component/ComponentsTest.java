package io.quorate.internal.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.wire.RuntimeMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComponentsTest {
    private final List<String> calls = new ArrayList<>();
    private final Routes routes = new Routes();
    private final Components components = new Components(routes);

    /** Records its calls, and fails to end. */
    private final class Probe implements Component {
        private final String name;
        private final Optional<Note> note;

        Probe(String name, Optional<Note> note) {
            this.name = name;
            this.note = note;
        }

        @Override
        public void register(Routes all) {
            all.fromPeers.on(RuntimeMessage.class, (from, message) -> calls.add(name + " hears"));
        }

        @Override
        public void tick() {
            calls.add(name + " ticks");
        }

        @Override
        public Optional<Note> healthNote() {
            return note;
        }

        @Override
        public void degraded(String reason) {
            calls.add(name + " " + reason);
            throw new OutOfMemoryError();
        }
    }

    @Test
    void aComponentWithoutTicksStillGetsItsMessagesAndItsEnd() {
        components.add(() -> false, new Probe("a", Optional.empty()));
        components.add(() -> true, new Probe("b", Optional.empty()));

        components.tick();
        routes.fromPeers.pass(null, new RuntimeMessage.Entering());
        routes.fromAnyNode.pass(null, new RuntimeMessage.Entering());
        components.end("ends");

        assertThat(calls).containsExactly("b ticks", "a hears", "b hears", "a ends", "b ends");
    }

    @Test
    void theHealthNamesTheGravestNoteFirstAndLeavesOutEmptyNotes() {
        components.add(
                () -> true,
                new Probe("a", Note.of("snapshots", "cannot take snapshots")),
                new Probe("b", Note.of("commits", "")),
                new Probe("c", Note.of("types", "an alarm")));

        assertThat(Note.join(components.notes())).isEqualTo("an alarm; cannot take snapshots");
        assertThat(Note.join(List.of())).isEmpty();
    }
}
