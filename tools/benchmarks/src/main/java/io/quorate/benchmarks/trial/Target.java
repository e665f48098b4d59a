package io.quorate.benchmarks.trial;

/** The receiver of a driver's commands. One thread calls all methods. */
public interface Target {
    /**
     * Proposes a command.
     *
     * @param command the command; the caller must not change it any more
     * @param completion called with the command's result. The calls follow the order of submission, or nearly
     */
    void submit(byte[] command, Completion completion);

    /**
     * True if the target supports {@link #read}.
     *
     * @return false if {@link #read} throws an exception
     */
    default boolean answersReads() {
        return false;
    }

    /**
     * Reads the state linearizably.
     *
     * @param completion called with true if the read was answered
     */
    default void read(Completion completion) {
        throw new UnsupportedOperationException("this candidate does not support reads");
    }

    /** Sends buffered commands. The driver calls this method before it waits. */
    default void flush() {}
}
