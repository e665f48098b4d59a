package io.quorate.examples.cluster;

import io.quorate.examples.shards.CounterNode;
import java.io.IOException;
import java.io.OutputStream;

/** Runs a {@link CounterNode} as a child process, which ends with its parent. */
final class ShardProcess {
    private ShardProcess() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Thread watcher = new Thread(ShardProcess::endWithParent, "parent");
        watcher.setDaemon(true);
        watcher.start();
        CounterNode.main(args);
    }

    private static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("the pipe from the parent process has failed: " + e.getMessage());
        }
        System.exit(0);
    }
}
