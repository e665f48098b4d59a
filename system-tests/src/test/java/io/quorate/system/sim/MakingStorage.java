package io.quorate.system.sim;

import io.quorate.storage.file.FileLogStorage;
import io.quorate.testkit.sim.StorageMaker;
import java.util.function.Supplier;

/** Creates the simulated storage. Its classes may be the original or mutated ones. */
public final class MakingStorage implements Supplier<StorageMaker> {
    private static final int SEGMENT = 8 << 10;

    @Override
    public StorageMaker get() {
        return (disk, random) -> new FileLogStorage(disk, SEGMENT, 2 * SEGMENT, random, Runnable::run);
    }
}
