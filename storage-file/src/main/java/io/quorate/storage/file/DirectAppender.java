package io.quorate.storage.file;

import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.spi.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Set;

/**
 * Appends to a file with O_DIRECT and O_DSYNC. One system call then writes and syncs, without the cache of the operating
 * system. Such a write consists of whole blocks: it repeats the earlier bytes of its first block, and fills its last one
 * with zeros.
 */
final class DirectAppender implements AutoCloseable {
    /** The size of the longest append. */
    static final int MOST_BYTES = 256 << 10;

    private static final int BLOCK = DiskFile.BLOCK;
    private static final long UNKNOWN = -1;
    /** These file systems sync a direct write. FUSE with {@code direct_io} accepts O_DSYNC, but requests no sync. */
    private static final Set<String> SYNCING = Set.of("ext4", "xfs", "btrfs");

    private final FileChannel channel;
    private final ByteBuffer buffer;
    private final long size;
    /** The end of the last append. The buffer begins with the bytes of its last block. */
    private long end = UNKNOWN;

    private DirectAppender(FileChannel channel, ByteBuffer buffer) throws IOException {
        this.channel = channel;
        this.buffer = buffer;
        this.size = channel.size();
    }

    /** Allocates a buffer for one appender at a time. */
    static ByteBuffer newBuffer() {
        return ByteBuffer.allocateDirect(MOST_BYTES + 2 * BLOCK).alignedSlice(BLOCK);
    }

    /**
     * Opens a file, and reads a block of it. So a refusal shows here, and every later failure is one of the disk.
     *
     * @throws IOException if this system cannot write the file directly
     */
    static DirectAppender open(Path file, ByteBuffer buffer) throws IOException {
        FileChannel channel = directChannel(file);
        try {
            channel.read(buffer.clear().limit(BLOCK), 0);
            return new DirectAppender(channel, buffer);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static FileChannel directChannel(Path file) throws IOException {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            throw new IOException("outside Linux, O_DSYNC may leave data in the cache of the disk");
        }
        String type = Files.getFileStore(file.getParent()).type();
        if (!SYNCING.contains(type)) {
            throw new IOException("the file system " + type + " may ignore O_DSYNC");
        }
        try {
            // A reduced Java runtime may lack this class.
            Object direct = Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return FileChannel.open(file, READ, WRITE, DSYNC, LinkOption.NOFOLLOW_LINKS, (OpenOption) direct);
        } catch (ReflectiveOperationException | UnsupportedOperationException e) {
            throw new IOException(e);
        }
    }

    /**
     * Writes bytes and makes them durable. Their position does not change.
     *
     * @return false if the caller must write them in the usual way: they are too many, they reach the last block of the
     *     file, or the system took only a part
     */
    boolean append(ByteBuffer bytes, long at) throws IOException {
        int earlier = (int) (at % BLOCK);
        int used = earlier + bytes.remaining();
        int padded = (used + BLOCK - 1) / BLOCK * BLOCK;
        long begin = at - earlier;
        boolean fits = bytes.remaining() <= MOST_BYTES && begin + padded + BLOCK <= size;
        if (!fits || !loadEarlier(at)) {
            return false;
        }
        buffer.clear().put(earlier, bytes, bytes.position(), bytes.remaining());
        buffer.put(used, Spares.ZEROS, 0, padded - used);
        if (channel.write(buffer.limit(padded), begin) < padded) {
            return false;
        }
        if (used > BLOCK) {
            buffer.put(0, buffer, used - used % BLOCK, used % BLOCK);
        }
        end = begin + used;
        return true;
    }

    /** Lets the buffer begin with the bytes that precede an offset in its block. Returns false after a short read. */
    private boolean loadEarlier(long at) throws IOException {
        boolean isLoaded = at == end || at % BLOCK == 0;
        end = UNKNOWN;
        return isLoaded || channel.read(buffer.clear().limit(BLOCK), at - at % BLOCK) == BLOCK;
    }

    /** Notes a write in the usual way, because it may change the bytes that the next append repeats. */
    void changedFrom(long at) {
        end = at < end ? UNKNOWN : end;
    }

    ByteBuffer buffer() {
        return buffer;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
