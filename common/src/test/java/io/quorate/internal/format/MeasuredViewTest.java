package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A state that shares one value so often that its snapshot exceeds the heap. */
@Tag("slow")
class MeasuredViewTest {
    private static final byte[] MESSAGE = new byte[30_000];
    private static final int COPIES = (int) (0.55 * Runtime.getRuntime().maxMemory() / MESSAGE.length);

    static final class Queue {
        final ArrayList<byte[]> messages = new ArrayList<>();
    }

    record Publish() implements Command<Queue, Boolean> {
        @Override
        public Boolean apply(Queue queue, Context context) {
            return queue.messages.addAll(Collections.nCopies(COPIES, MESSAGE));
        }
    }

    private static List<String> linesOfSaving(Frozen view) {
        return LogLines.of(() -> {
            try (view) {
                view.save(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void aNodeWarnsIfAllPartsTogetherExceedTheHeap() {
        StateMachine<Queue> part =
                StateMachine.of(Queue::new).command(1, Publish.class).replacingValues();
        Application<Queue> application =
                new Application<>(StateMachine.of(Queue::new).replacingValues().with(1, part));
        application.apply(new Publish(), null);
        assertThat(linesOfSaving(application::save)).isEmpty();

        application.ask(queue -> new Publish().apply(queue, null));

        for (Frozen view : List.<Frozen>of(application.freeze().orElseThrow(), application::save)) {
            assertThat(linesOfSaving(view))
                    .singleElement()
                    .asString()
                    .contains("is larger than the heap", "copies a shared immutable value", "-Xmx");
        }
    }
}
