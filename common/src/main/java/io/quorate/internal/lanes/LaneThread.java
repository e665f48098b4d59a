package io.quorate.internal.lanes;

/**
 * A daemon thread that ignores interrupts, except while it runs callbacks. An interrupt closes the file channel that its
 * thread uses next, and code of the application sets the flag in many catch blocks.
 */
final class LaneThread extends Thread {
    private final Object lock = new Object();
    private boolean runsCallbacks;

    LaneThread(String name, Runnable work) {
        super(work, name);
        setDaemon(true);
    }

    @Override
    public void interrupt() {
        synchronized (lock) {
            if (runsCallbacks) {
                super.interrupt();
            }
        }
    }

    /** Notes the beginning or the end of callbacks, and clears the interrupt flag. Called by this thread. */
    void runsCallbacks(boolean runs) {
        synchronized (lock) {
            runsCallbacks = runs;
            Thread.interrupted();
        }
    }

    boolean runsCallbacks() {
        synchronized (lock) {
            return runsCallbacks;
        }
    }
}
