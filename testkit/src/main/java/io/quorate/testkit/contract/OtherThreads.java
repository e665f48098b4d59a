package io.quorate.testkit.contract;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** Uses a store from new threads. */
final class OtherThreads {
    private OtherThreads() {}

    /** A use of the store. */
    interface Use {
        void run() throws IOException;
    }

    static void runInThread(Use use) throws Exception {
        inThread(() -> {
                    use.run();
                    return true;
                })
                .get();
    }

    static <T> FutureTask<T> inThread(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task, "store").start();
        return task;
    }
}
