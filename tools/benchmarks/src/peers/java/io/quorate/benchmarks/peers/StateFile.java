package io.quorate.benchmarks.peers;

import io.quorate.benchmarks.trial.Node;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The snapshot of the state machine, for peers that leave its file to the application. */
final class StateFile {
    private StateFile() {}

    /** Writes and syncs the state, because the peer deletes the entries that it replaces. */
    static void write(Path file, Node.State state) throws IOException {
        ByteBuffer bytes =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(state.applied()).putLong(state.hash());
        Files.write(file, bytes.array(), StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    }

    static Node.State read(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        return new Node.State(bytes.getLong(), bytes.getLong());
    }
}
