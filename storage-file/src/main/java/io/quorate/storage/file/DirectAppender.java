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
import java.util.List;
import java.util.Set;

/**
 * Appends to a file with O_DIRECT and O_DSYNC. One system call then writes and syncs, without the cache of the operating
 * system. Such a write consists of whole pages: it repeats the earlier bytes of its first page, and fills its last one
 * with zeros.
 */
final class DirectAppender implements AutoCloseable {
    private static final int PAGE = DiskFile.PAGE;
    private static final byte[] PADDING = new byte[PAGE];
    private static final long UNKNOWN = -1;
    /** These file systems sync a direct write. FUSE with {@code direct_io} accepts O_DSYNC, but requests no sync. */
    private static final Set<String> SYNCING = Set.of("ext4", "xfs", "btrfs");

    private final FileChannel channel;
    private final AlignedBuffer memory;
    private final long size;
    /** The end of the last append. The buffer begins with the bytes of its last page. */
    private long end = UNKNOWN;
    /** The place of the buffer in the file, during an append. */
    private long offset;

    private DirectAppender(FileChannel channel, AlignedBuffer memory) throws IOException {
        this.channel = channel;
        this.memory = memory;
        this.size = channel.size();
    }

    /**
     * Opens a file, and reads a page of it. So a refusal shows here, and every later failure is one of the disk.
     *
     * @throws IOException if this system cannot write the file directly
     */
    static DirectAppender open(Path file, AlignedBuffer memory) throws IOException {
        FileChannel channel = directChannel(file);
        try {
            channel.read(memory.pages().clear().limit(PAGE), 0);
            return new DirectAppender(channel, memory);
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
     * Writes bytes and makes them durable, with one call for each full buffer. The positions of the parts do not change.
     *
     * @return false if the caller must write them through the cache: they reach the last page of the file, there is too
     *     little memory, or the system took only a part
     */
    boolean append(List<ByteBuffer> parts, long at) throws IOException {
        long last = at;
        for (int i = 0; i < parts.size(); i++) {
            last += parts.get(i).remaining();
        }
        boolean avoidsMark = padded(last) + PAGE <= size; // The mark in the last page is written through the cache.
        boolean isDone = avoidsMark && memory.reserve(last - at) && begin(at) && add(parts) && finish();
        end = isDone ? last : UNKNOWN;
        return isDone;
    }

    private static long padded(long bytes) {
        return (bytes + PAGE - 1) / PAGE * PAGE;
    }

    /** Lets the buffer begin with the earlier bytes of a page. */
    private boolean begin(long at) throws IOException {
        ByteBuffer buffer = memory.pages();
        int earlier = (int) (at % PAGE);
        boolean hasEarlier = at == end || earlier == 0;
        end = UNKNOWN; // Until this write has succeeded.
        offset = at - earlier;
        if (!hasEarlier && channel.read(buffer.clear().limit(PAGE), offset) < PAGE) {
            return false;
        }
        buffer.clear().position(earlier);
        return true;
    }

    /** Copies parts to the buffer, and writes it whenever it is full. */
    private boolean add(List<ByteBuffer> parts) throws IOException {
        ByteBuffer buffer = memory.pages();
        for (int i = 0; i < parts.size(); i++) {
            ByteBuffer part = parts.get(i);
            int from = part.position();
            while (from < part.limit()) {
                if (!buffer.hasRemaining() && !write()) {
                    return false;
                }
                int count = Math.min(buffer.remaining(), part.limit() - from);
                buffer.put(buffer.position(), part, from, count).position(buffer.position() + count);
                from += count;
            }
        }
        return true;
    }

    /** Writes the rest, and keeps its last page for the next append. */
    private boolean finish() throws IOException {
        ByteBuffer buffer = memory.pages();
        int used = buffer.position();
        buffer.put(PADDING, 0, (int) padded(used) - used);
        boolean isWritten = write();
        if (used > PAGE) {
            buffer.put(0, buffer, used - used % PAGE, used % PAGE);
        }
        return isWritten;
    }

    private boolean write() throws IOException {
        ByteBuffer buffer = memory.pages().flip();
        offset += channel.write(buffer, offset);
        boolean isWhole = !buffer.hasRemaining();
        buffer.clear();
        return isWhole;
    }

    /** Notes a write through the cache, because it may change the bytes that the next append repeats. */
    void changedFrom(long at) {
        end = at < end ? UNKNOWN : end;
    }

    AlignedBuffer buffer() {
        return memory;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
