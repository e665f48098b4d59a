package io.quorate.benchmarks.failover;

import java.io.IOException;

/** The signals that the leader's process gets. */
public enum Fault {
    /** A crashed process, whose connections the operating system closes. */
    KILL,
    /** A silent process, whose connections stay open. */
    STOP;

    void send(ProcessHandle process) throws IOException, InterruptedException {
        if (!process.isAlive() || !signal(process)) {
            throw new IllegalStateException("the leader's process did not get SIG" + this);
        }
    }

    private boolean signal(ProcessHandle process) throws IOException, InterruptedException {
        if (this == KILL) {
            return process.destroyForcibly();
        }
        // Java cannot send this signal. Every shell has kill built in, while the program may be missing.
        return new ProcessBuilder("sh", "-c", "kill -STOP " + process.pid())
                        .start()
                        .waitFor()
                == 0;
    }
}
