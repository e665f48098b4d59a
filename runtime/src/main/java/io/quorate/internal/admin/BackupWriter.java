package io.quorate.internal.admin;

import io.quorate.spi.disk.PortableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Writes a backup beside its file, and renames it when it is complete and on disk. So the file is complete or absent.
 * Reports errors of the disk as {@link UncheckedIOException}, because the node is not their reason.
 */
final class BackupWriter implements AutoCloseable {
    private final Path file;
    private final boolean replaces;
    private final BackupFile backup;
    private final Optional<byte[]> types;
    private final Path draft;
    private final FileChannel channel;
    private final OutputStream out;
    private final CRC32C checksum = new CRC32C();
    private long written;

    BackupWriter(Path file, boolean replaces, BackupFile backup, Optional<byte[]> types) {
        this.file = file.toAbsolutePath();
        this.replaces = replaces;
        this.backup = backup;
        this.types = types;
        try {
            draft = Files.createTempFile(this.file.getParent(), file.getFileName() + ".", ".part");
            channel = FileChannel.open(draft, StandardOpenOption.WRITE);
            out = Channels.newOutputStream(channel);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of written bytes of the snapshot. */
    long written() {
        return written;
    }

    boolean isComplete() {
        return written >= backup.snapshot().length();
    }

    void write(byte[] part) throws IOException {
        if (part.length == 0) {
            throw new IOException("the snapshot ends after " + written + " bytes");
        }
        try {
            if (written == 0) {
                backup.write(out, types);
            }
            out.write(part);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        checksum.update(part);
        written += part.length;
    }

    /** Checks the whole snapshot, and gives the file its name. */
    void finish() throws IOException {
        if (written != backup.snapshot().length()
                || (int) checksum.getValue() != backup.snapshot().checksum()) {
            throw new IOException("the received snapshot is damaged");
        }
        try {
            channel.force(true);
            channel.close();
            if (!replaces && Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            PortableFiles.replace(draft, file);
            PortableFiles.syncDirectory(file.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the draft, unless {@link #finish} has renamed it. */
    @Override
    public void close() {
        try {
            channel.close();
            PortableFiles.delete(draft);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
