package io.quorate.system.mutants;

/** How a run of tests in a child JVM ended. */
enum Outcome {
    /** At least one test passed, and none failed. */
    PASSED,
    /** A test failed. */
    FAILED,
    /** A test failed because it waited in vain, which a slow machine can also cause. */
    TIMED_OUT,
    /** The run says nothing about the tested code. */
    BROKEN
}
