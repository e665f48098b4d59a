package io.quorate.testkit.internal.check;

/** A state in memory cannot be saved or loaded. Unlike other exceptions, this is not the fault of the last command. */
final class SnapshotFailure extends RuntimeException {
    SnapshotFailure(Exception cause) {
        super(
                "A snapshot fails with " + cause
                        + "\nIf that exception comes from a codec, a mapping, a record's constructor or"
                        + " an @AfterLoad method, let it accept every value that commands can create.",
                cause);
    }
}
