package io.quorate.testkit.contract;

import io.quorate.api.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntConsumer;

/**
 * Uses a store in another process, and reports to {@link StoreProcess} through its output.
 *
 * @param <S> the type of the state
 */
final class StoreProgram<S> {
    /** Precedes the step of the fault, and the number of a commit that has returned. */
    static final String COMMITTED = "committed ";

    /** The last line. The process then waits for its kill. */
    static final String DONE = "done";

    /** What the process does, with a number. */
    enum Task {
        /** Plays the history up to the commit with the number. */
        COMMIT,
        /** Plays the long history up to the commit with the number. */
        COMMIT_LONG,
        /** Plays the history. After each commit, it copies what the syncs of files and directories have made durable. */
        COPY_SYNCED,
        /** Commits once, and makes large changes. */
        CHANGE_MUCH,
        /** Puts many pieces, and fails if the heap grows with them. */
        MANY_PIECES,
        /** Plays the history; all syncs fail after the commit with the number. */
        FAIL_SYNCS,
        /** Plays the history, and is killed at the step with the number. */
        KILL,
        /** Commits once, and is killed at the step with the number, counted from the beginning of a migration. */
        KILL_MIGRATION,
        /** Plays the history again and again, with a full disk from a later step on. The number is their distance. */
        FULL,
        /** The same with an I/O error at one step. */
        ERROR
    }

    private final StoreCase<S> test;
    private final StoreHistory<S> history;
    private final StoreFiles files;

    private StoreProgram(StoreCase<S> test, StoreFiles files) {
        this.test = test;
        this.history = new StoreHistory<>(test);
        this.files = files;
    }

    /** The arguments are the class of the test, its directory, a task and its number. */
    public static void main(String[] args) {
        try {
            Constructor<?> constructor = Class.forName(args[0]).getDeclaredConstructor();
            constructor.setAccessible(true);
            StoreCase<?> test = (StoreCase<?>) constructor.newInstance();
            new StoreProgram<>(test, new StoreFiles(Path.of(args[1])))
                    .run(Task.valueOf(args[2]), Integer.parseInt(args[3]));
            awaitKill();
        } catch (Throwable e) {
            e.printStackTrace(System.out);
            Runtime.getRuntime().halt(1); // Threads of the database would keep the process alive.
        }
    }

    private void run(Task task, int number) throws IOException {
        switch (task) {
            case COMMIT -> play(0, at(number, StoreProgram::awaitKill));
            case COMMIT_LONG ->
                new LongHistory<>(test)
                        .play(files.store(0), Files.readAllBytes(files.image()), number, StoreProgram::awaitKill);
            case COPY_SYNCED -> play(0, this::copySynced);
            case CHANGE_MUCH -> {
                try (Store<S> store = test.open(files.store(0))) {
                    history.commit(store, 1);
                    history.changeMuch(store, 2);
                    awaitKill();
                }
            }
            case MANY_PIECES -> {
                try (Store<S> store = test.open(files.store(0))) {
                    PieceHistory.assertStayOutOfHeap(store);
                }
            }
            case FAIL_SYNCS -> playUntilFailure(0, at(number, () -> trigger("sync")));
            case KILL -> {
                trigger("kill " + number);
                play(number, commit -> {});
            }
            case KILL_MIGRATION -> migrateUntilKill(number);
            default -> failSteps(task == Task.FULL ? "full " : "error ", number);
        }
    }

    private void migrateUntilKill(int step) throws IOException {
        try (Store<S> store = test.open(files.store(step))) {
            history.commit(store, StoreHistory.LOADED);
            System.out.println(COMMITTED + step + " " + StoreHistory.LOADED);
            trigger("kill " + step);
            history.migrate(store, StoreHistory.LAST);
            System.out.println(COMMITTED + step + " " + StoreHistory.LAST);
        }
    }

    private void copySynced(int commit) {
        try {
            files.copySyncedNames(0, files.withSyncedNames(commit));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static IntConsumer at(int number, Runnable action) {
        return commit -> {
            if (commit == number) {
                action.run();
            }
        };
    }

    private void failSteps(String fault, int stride) throws IOException {
        for (int run = 0; files.struckSteps().size() == run; run++) {
            int step = StoreFiles.step(run, stride);
            trigger(fault + step);
            playUntilFailure(step, commit -> {});
        }
    }

    private void playUntilFailure(int step, IntConsumer afterCommit) {
        try {
            play(step, afterCommit);
        } catch (IOException | RuntimeException e) {
            System.out.println(e);
        }
    }

    private void play(int step, IntConsumer afterCommit) throws IOException {
        byte[] image = Files.readAllBytes(files.image());
        try (Store<S> store = test.open(files.store(step))) {
            history.play(store, image, commit -> {
                System.out.println(COMMITTED + step + " " + commit);
                afterCommit.accept(commit);
            });
        }
    }

    private void trigger(String fault) {
        try {
            Files.writeString(files.trigger(), fault);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The input ends only if the test's process has died. */
    private static void awaitKill() {
        System.out.println(DONE);
        try {
            System.in.readAllBytes();
        } catch (IOException e) {
            e.printStackTrace(System.out);
        }
        Runtime.getRuntime().halt(1);
    }
}
