package io.quorate.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.StartException;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.config.NoTransport;
import io.quorate.internal.log.FakeStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import java.io.IOException;
import java.net.BindException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what a start leaves behind if it fails. */
final class FailedStartTest extends ConfCase {
    private final NoTransport transport = new NoTransport();

    private void assertThatTheStartFails(FakeStorage storage, StartException.Subject subject) {
        plugins.set(0, FakePlugin.memory(storage));
        plugins.set(1, FakePlugin.none(transport));
        assertThatThrownBy(() -> start(withLines()))
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.subject()).isEqualTo(subject));
    }

    @Test
    void aStartThatCannotListenIsNotWritten() {
        FakeStorage storage = new FakeStorage();
        transport.trouble = Optional.of(new BindException("the port is in use"));
        assertThatTheStartFails(storage, StartException.Subject.ADDRESS);
        assertThat(storage.recover().cell(Cell.IDENTITY)).isEmpty();
    }

    @Test
    void aStartThatCannotBeWrittenStopsListening() {
        FakeStorage full = new FakeStorage() {
            @Override
            public void write(LogWrite write) throws IOException {
                throw new IOException("the disk is full");
            }
        };
        assertThatTheStartFails(full, StartException.Subject.STORAGE);
        assertThat(transport.closed).isTrue();
    }
}
