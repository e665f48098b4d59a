package io.quorate.testkit.contract;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** A file with a whole log: the number of starts, cells and entries. Each write replaces the file atomically. */
final class ToyFile {
    private final Path path;
    private final boolean trusts;
    private int lives = 1;
    private Mark base = Mark.NONE;

    /** Creates a file that ignores its checksum if {@code trusts} is true. */
    ToyFile(Path path, boolean trusts) {
        this.path = path;
        this.trusts = trusts;
    }

    /** Returns the beginning of the log. Call {@link #load} first. */
    Mark base() {
        return base;
    }

    /** Loads the file into both collections. Returns the number of times it was opened. */
    int load(List<EntryBlock> entries, Map<Cell, byte[]> cells) throws IOException {
        if (Files.exists(path)) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path));
            if (bytes.getInt() != checksum(bytes.slice()) && !trusts) {
                throw new IOException(path + " is damaged");
            }
            lives = bytes.getInt() + 1;
            base = new Mark(bytes.getLong(), bytes.getLong());
            for (int left = bytes.getInt(); left > 0; left--) {
                byte[] name = new byte[bytes.getInt()];
                bytes.get(name);
                byte[] content = new byte[bytes.getInt()];
                bytes.get(content);
                cells.put(Cell.valueOf(new String(name, StandardCharsets.US_ASCII)), content);
            }
            EntryBlock all = EntryBlock.parse(bytes.slice());
            for (int i = 0; i < all.count(); i++) {
                entries.add(all.slice(i, i + 1));
            }
        }
        return lives;
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }

    void save(Mark begin, List<EntryBlock> entries, Map<Cell, byte[]> cells, boolean syncs) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(lives);
        out.writeLong(begin.index());
        out.writeLong(begin.round());
        out.writeInt(cells.size());
        for (Map.Entry<Cell, byte[]> cell : cells.entrySet()) {
            byte[] name = cell.getKey().name().getBytes(StandardCharsets.US_ASCII);
            out.writeInt(name.length);
            out.write(name);
            out.writeInt(cell.getValue().length);
            out.write(cell.getValue());
        }
        for (EntryBlock entry : entries) {
            ByteBuffer copy = entry.bytes();
            byte[] array = new byte[copy.remaining()];
            copy.get(array);
            out.write(array);
        }
        Path next = syncs ? path.resolveSibling("next") : path; // Some file systems sync a renamed file themselves.
        ByteBuffer content = ByteBuffer.wrap(bytes.toByteArray());
        ByteBuffer whole = ByteBuffer.allocate(4 + content.remaining());
        whole.putInt(checksum(content.duplicate())).put(content).flip();
        try (FileChannel channel = FileChannel.open(next, CREATE, WRITE, syncs ? TRUNCATE_EXISTING : WRITE)) {
            while (whole.hasRemaining()) {
                channel.write(whole);
            }
            if (syncs) {
                channel.force(false);
            }
        }
        if (syncs) {
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
