package io.quorate.coordination;

/** Work that runs on one node at a time; see {@link Coordination#lead Coordination.lead}. */
@FunctionalInterface
public interface Task {
    /**
     * Does the work. It must return when the thread is interrupted, because another node may get the role soon.
     *
     * @param lease the lease on the role. Pass its number with each write, and make the resource reject lower ones
     * @throws Exception logged; then this node competes for the role again
     */
    void run(Lease lease) throws Exception;
}
