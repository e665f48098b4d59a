package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.StoreHistory.LAST;
import static io.quorate.testkit.contract.StoreHistory.LOADED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.testkit.contract.StoreProgram.Task;
import io.quorate.testkit.disk.FaultyLibc;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The part of {@link StoreContract} about processes that are killed, disks that fail, and damaged files. */
abstract class FaultStoreContract<S> extends StoreCase<S> {
    /**
     * A process is killed with 80 MiB of uncommitted changes. Some databases commit by themselves when their buffer is
     * full; switch that off.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aKillDropsUncommittedChanges() throws Exception {
        run(Task.CHANGE_MUCH, 0, Map.of());
        history().assertStored(directory(), 1, "after a kill with uncommitted changes");
    }

    /**
     * A process is killed at each step of an open, five commits, a clear, a load and a close. The store then has the last
     * acknowledged commit or the next one, with its content, and works again. The same holds for a power failure at that
     * step, after which each file has the content of its last {@code fsync}, {@code fdatasync} or write with
     * {@code O_DSYNC}. The power fails twice: once all names remain, and once each directory has only the entries of
     * its last sync.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Starts a process for each step.
    public void aKillOrPowerFailureAtAnyStepLeavesAWholeCommit() throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        for (int run = 0; files().struckSteps().size() == run; run++) {
            files().forgetSyncs();
            int step = StoreFiles.step(run, triesEveryStep ? 1 : 37);
            int acknowledged = run(Task.KILL, step, faulty).acknowledged(step);
            Path synced = files().afterPowerFailure(step);
            Path names = files().withSyncedNames(step);
            files().copySyncedNames(step, names);
            assertRecovers(files().store(step), acknowledged, run, image, "a kill at step " + step);
            assertRecovers(synced, acknowledged, run, image, "a power failure at step " + step);
            assertRecovers(
                    names, acknowledged, run, image, "a power failure that loses unsynced names at step " + step);
        }
    }

    /**
     * A process is killed at each step of a migration and its commit. The store then has all of it with the new position, or
     * none of it with the old one.
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Starts a process for each step.
    public void aKillAtAnyStepOfAMigrationLeavesAWholeCommit() throws Exception {
        assumeRollback();
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        for (int run = 0; files().struckSteps().size() == run; run++) {
            Files.deleteIfExists(files().trigger()); // The next process must reach its migration.
            int step = StoreFiles.step(run, triesEveryStep ? 1 : 11);
            int acknowledged = run(Task.KILL_MIGRATION, step, faulty).acknowledged(step);
            assertRecovers(files().store(step), acknowledged, run, image, "a kill at step " + step + " of a migration");
        }
    }

    /**
     * The disk is full from each step on. The store acknowledges no commit that it has not stored. If a command catches
     * the exception, {@code check} throws. After a close, the store recovers as after a kill.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void aFullDiskAtAnyStepLeavesAWholeCommit() throws Exception {
        failSteps(Task.FULL, 13, "a full disk");
    }

    /**
     * A single step fails with an I/O error, and the later ones work. The rules are those for a full disk.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void anErrorAtAnyStepLeavesAWholeCommit() throws Exception {
        failSteps(Task.ERROR, 11, "an I/O error");
    }

    private void failSteps(Task task, int sampleStride, String fault) throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        int stride = triesEveryStep ? 1 : sampleStride;
        StoreProcess ended = run(task, stride, faulty);
        int faults = files().struckSteps().size();
        for (int run = 0; run <= faults; run++) {
            int step = StoreFiles.step(run, stride);
            assertRecovers(files().store(step), ended.acknowledged(step), run, image, fault + " at step " + step);
        }
    }

    /** The last run has fewer steps than its fault needs, so it must be complete. */
    private void assertRecovers(Path store, int acknowledged, int run, byte[] image, String fault) throws IOException {
        List<String> struck = files().struckSteps();
        if (run < struck.size()) {
            history().assertRecovers(store, acknowledged, image, "after " + fault + " (" + struck.get(run) + ")");
        } else {
            assertThat(acknowledged).as("the commits without a fault").isEqualTo(LAST);
            history().assertStored(store, LAST, "after " + fault + ", which follows the last step");
            assumeTrue(run > 0, "the store has too few steps for a sample, or does not write through the C library");
        }
    }

    /**
     * All syncs fail. A commit that returns now has not synced, or has ignored the error.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aCommitFailsIfItsSyncFails() throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        assertThat(run(Task.FAIL_SYNCS, 1, faulty).acknowledged(0))
                .as("the last commit that has returned, if all syncs fail after the first one")
                .isEqualTo(1);
        history().assertRecovers(directory(), 1, image, "after a failed sync");
    }

    /**
     * The power fails after the commit that follows a load. A store that loads without its write-ahead log must have synced
     * the content by then.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aCommittedLoadSurvivesAPowerFailure() throws Exception {
        Map<String, String> faulty = faultyDisk();
        image();
        Files.createDirectory(files().synced());
        run(Task.COMMIT, LOADED, faulty);
        history().assertStored(files().afterPowerFailure(0), LOADED, "after a power failure");
    }

    /**
     * The power fails after each commit, and each directory has only the entries of its last {@code fsync}. So a store
     * syncs its directory after it creates or renames a file that a commit needs. If it creates the directory, it syncs
     * the parent.
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aCommitSyncsTheNamesOfItsFiles() throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        files().forgetSyncs();
        run(Task.COPY_SYNCED, 0, faulty);
        for (int commit = 1; commit <= LAST; commit++) {
            Path copy = files().withSyncedNames(commit);
            assertThat(Files.exists(copy))
                    .withFailMessage("the store has created its directory, but has not synced the parent")
                    .isTrue();
            history().assertRecovers(copy, commit, image, "after a power failure that loses unsynced names");
        }
    }

    /**
     * Each file of a closed store is removed, emptied, shortened and overwritten in turn, and so are all files whose names
     * differ only in numbers. The store then has a whole commit, which may be an earlier one or none. Or it refuses with an
     * {@link IOException}, whose message should tell the operator what to do. It may refuse as late as the read that meets
     * the damage, through {@code check}. It need not notice overwritten bytes within a large value.
     * @throws Exception fails the test
     */
    @Test
    @Tag("slow")
    @Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void aClosedStoreWithDamagedFilesHasAWholeCommitOrRefuses() throws Exception {
        byte[] image = image();
        for (int last : triesEveryStep ? List.of(LOADED, LongHistory.END) : List.of(LongHistory.END)) {
            new LongHistory<>(this).play(directory(), image, last, () -> {});
            new DamagedStores<>(this, directory()).check(last, "a close");
        }
    }

    /**
     * The same holds for the files that a kill leaves, such as a write-ahead log.
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void aKilledStoreWithDamagedFilesHasAWholeCommitOrRefuses() throws Exception {
        image();
        for (int last : triesEveryStep
                ? List.of(LOADED, LongHistory.LARGE, LongHistory.END)
                : List.of(LOADED, LongHistory.LARGE)) {
            run(Task.COMMIT_LONG, last, Map.of());
            new DamagedStores<>(this, directory()).check(last, "a kill");
        }
    }

    private Map<String, String> faultyDisk() throws IOException, InterruptedException {
        Linux.assume("gcc", FaultyLibc.isAvailable());
        return FaultyLibc.compile(root).environment(files().faulty(), files().trigger(), files().trace());
    }
}
