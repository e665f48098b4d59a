package io.quorate.storage.file;

import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Adds a rule of Windows that Jimfs lacks: an open file is not renamed, replaced or removed. */
final class WindowsDisk implements Disk {
    private final Disk disk;
    private final Consumer<String> violations;
    private final Map<DiskFile, String> open = new ConcurrentHashMap<>();

    /** Reports violations instead of throwing, because the storage tolerates some failures. */
    WindowsDisk(Disk disk, Consumer<String> violations) {
        this.disk = disk;
        this.violations = violations;
    }

    private void checkClosed(String action, String name) {
        if (open.containsValue(name)) {
            violations.accept(action + " the open file " + name);
        }
    }

    @Override
    public void acquire() throws IOException {
        disk.acquire();
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public DiskFile create(String name) throws IOException {
        checkClosed("replaces", name);
        return new OpenFile(name, disk.create(name));
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return new OpenFile(name, disk.open(name));
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        return new OpenFile(name, disk.openToRead(name));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        checkClosed("renames", from);
        disk.rename(from, to);
    }

    @Override
    public void replace(String from, String to) throws IOException {
        checkClosed("renames", from);
        checkClosed("replaces", to);
        disk.replace(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        checkClosed("removes", name);
        disk.delete(name);
    }

    @Override
    public void sync() throws IOException {
        disk.sync();
    }

    @Override
    public String path() {
        return disk.path();
    }

    @Override
    public void close() throws IOException {
        open.values().forEach(name -> violations.accept("leaves " + name + " open"));
        disk.close();
    }

    private final class OpenFile implements DiskFile {
        private final DiskFile file;

        OpenFile(String name, DiskFile file) {
            this.file = file;
            open.put(file, name);
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            file.write(bytes, at);
        }

        @Override
        public void appendDurably(ByteBuffer bytes, long at) throws IOException {
            file.appendDurably(bytes, at);
        }

        @Override
        public int read(ByteBuffer into, long at) throws IOException {
            return file.read(into, at);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void close() throws IOException {
            file.close();
            open.remove(file);
        }
    }
}
