package io.quorate.benchmarks.trial;

/** An implementation that the benchmark can measure. */
public interface Candidate {
    /**
     * Returns the name in options and reports.
     *
     * @return the name, for instance {@code raft}
     */
    String name();

    /**
     * Starts one replica. The replica may still have no leader when this method returns.
     *
     * @param spec the replica's number, ports and directory
     * @return the running replica; the caller closes it
     * @throws Exception if the replica cannot be started
     */
    Node start(NodeSpec spec) throws Exception;
}
