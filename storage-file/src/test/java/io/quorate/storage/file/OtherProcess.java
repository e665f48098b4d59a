package io.quorate.storage.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.disk.PortableFiles;
import io.quorate.storage.file.plugin.FileStorageInspector;
import io.quorate.testkit.internal.platform.Child;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A second process that opens directories on request. Closing this object kills it. */
final class OtherProcess implements AutoCloseable {
    static final String DONE = "done";
    static final String LOCKED = "locked";
    private static final String ANSWER = "answer: ";

    /** The requests. */
    enum Action {
        /** Opens the storage, writes, and keeps it open. */
        START,
        /** Takes the lock as the first release does, and keeps it. */
        LOCK_AS_FIRST_RELEASE,
        /** Takes the lock and gives it back. */
        TRY_LOCK,
        /** Prepares an inspection. */
        RECOGNIZE,
        /** Reads the file {@code LOCK}. */
        READ_LOCK,
        /** Prepares the directory of a database. */
        CLOSE_TO_OTHERS
    }

    private final Child child;

    /** Starts the process, through a launcher if one is given. */
    OtherProcess(String... launcher) throws IOException {
        child = Child.java(OtherProcess.class).through(List.of(launcher)).converse();
    }

    long pid() {
        return child.pid();
    }

    /** Returns {@link #DONE}, or the reason for a refusal. */
    String ask(Action action, Path directory) throws IOException {
        child.tell(action + " " + directory + "\n");
        StringBuilder others = new StringBuilder();
        for (String line = child.answers().readLine();
                line != null;
                line = child.answers().readLine()) {
            if (line.startsWith(ANSWER)) {
                return line.substring(ANSWER.length());
            }
            others.append(line).append('\n');
        }
        throw new AssertionError("the other process has ended:\n" + others);
    }

    @Override
    public void close() {
        child.close();
    }

    public static void main(String[] arguments) throws IOException {
        List<AutoCloseable> kept = new ArrayList<>();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            String[] words = line.split(" ", 2);
            try {
                kept.add(run(Action.valueOf(words[0]), Path.of(words[1])));
                System.out.println(ANSWER + DONE);
            } catch (IOException e) {
                System.out.println(ANSWER + FileErrors.explain(e));
            }
        }
        System.out.println(kept.size() + " requests have succeeded");
    }

    private static AutoCloseable run(Action action, Path directory) throws IOException {
        return switch (action) {
            case START -> start(directory);
            case LOCK_AS_FIRST_RELEASE -> lockAsFirstRelease(directory);
            case TRY_LOCK -> {
                lockAsFirstRelease(directory).close();
                yield () -> {};
            }
            case RECOGNIZE -> {
                new FileStorageInspector().ownership(directory);
                yield () -> {};
            }
            case CLOSE_TO_OTHERS -> {
                PortableFiles.closeToOthers(directory);
                yield () -> {};
            }
            case READ_LOCK -> {
                Files.readAllBytes(directory.resolve("LOCK"));
                yield () -> {};
            }
        };
    }

    /** Opens the storage of a directory in this process, and writes to it. */
    static FileLogStorage start(Path directory) throws IOException {
        FileLogStorage storage = new FileLogStorage(new FileSettings(directory, 1 << 20, 0, false));
        try {
            storage.recover();
            storage.write(LogWrite.of(Cell.PROTOCOL, new byte[] {1}));
            return storage;
        } catch (IOException e) {
            storage.close();
            throw e;
        }
    }

    /** Locks a directory in this process, with the calls of the first release. */
    static FileChannel lockAsFirstRelease(Path directory) throws IOException {
        FileChannel channel = FileChannel.open(directory.resolve("LOCK"), READ, WRITE, CREATE);
        if (channel.tryLock() == null) {
            channel.close();
            throw new IOException(LOCKED);
        }
        channel.truncate(0).write(UTF_8.encode(ProcessHandle.current().pid() + "\n"), 0);
        return channel;
    }
}
