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
 * system. Such a write consists of whole pages: it repeats the earlier bytes of its first page, and fills its last one
 * with zeros.
 */
final class DirectAppender implements AutoCloseable {
    /** The size of the longest append. */
    static final int MOST_BYTES = 256 << 10;

    private static final int PAGE = DiskFile.PAGE;
    private static final byte[] PADDING = new byte[PAGE];
    private static final long UNKNOWN = -1;
    /** These file systems sync a direct write. FUSE with {@code direct_io} accepts O_DSYNC, but requests no sync. */
    private static final Set<String> SYNCING = Set.of("ext4", "xfs", "btrfs");

    private final FileChannel channel;
    private final ByteBuffer buffer;
    private final long size;
    /** The end of the last append. The buffer begins with the bytes of its last page. */
    private long end = UNKNOWN;

    private DirectAppender(FileChannel channel, ByteBuffer buffer) throws IOException {
        this.channel = channel;
        this.buffer = buffer;
        this.size = channel.size();
    }

    /** Allocates a buffer for one appender at a time. */
    static ByteBuffer newBuffer() {
        return ByteBuffer.allocateDirect(MOST_BYTES + 2 * PAGE).alignedSlice(PAGE);
    }

    /**
     * Opens a file, and reads a page of it. So a refusal shows here, and every later failure is one of the disk.
     *
     * @throws IOException if this system cannot write the file directly
     */
    static DirectAppender open(Path file, ByteBuffer buffer) throws IOException {
        FileChannel channel = directChannel(file);
        try {
            channel.read(buffer.clear().limit(PAGE), 0);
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
     * @return false if the caller must write them through the cache: they are too many, they reach the last page of the
     *     file, or the system took only a part
     */
    boolean append(ByteBuffer bytes, long at) throws IOException {
        int earlier = (int) (at % PAGE);
        int used = earlier + bytes.remaining();
        int padded = (used + PAGE - 1) / PAGE * PAGE;
        long begin = at - earlier;
        boolean avoidsMark = begin + padded + PAGE <= size; // The mark in the last page is written through the cache.
        if (bytes.remaining() > MOST_BYTES || !avoidsMark) {
            return false;
        }
        boolean hasEarlier = at == end || earlier == 0;
        end = UNKNOWN; // Until this write has succeeded.
        if (!hasEarlier && channel.read(buffer.clear().limit(PAGE), begin) < PAGE) {
            return false;
        }
        buffer.clear().put(earlier, bytes, bytes.position(), bytes.remaining());
        buffer.put(used, PADDING, 0, padded - used);
        if (channel.write(buffer.limit(padded), begin) < padded) {
            return false;
        }
        if (used > PAGE) { // Keep the last page for the next append.
            buffer.put(0, buffer, used - used % PAGE, used % PAGE);
        }
        end = begin + used;
        return true;
    }

    /** Notes a write through the cache, because it may change the bytes that the next append repeats. */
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
