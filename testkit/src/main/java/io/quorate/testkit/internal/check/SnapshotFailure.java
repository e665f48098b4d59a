package io.quorate.testkit.internal.check;

/** A state in memory cannot be saved or loaded. Unlike other exceptions, this is not the fault of the last command. */
final class SnapshotFailure extends RuntimeException {
    SnapshotFailure(Exception cause) {
        super(cause);
    }

    /** Names the field, if the survey of the saved state finds it. */
    String explain(MachineCopy<?> saved) {
        return saved.mistake()
                .map(MachineCopy.Finding::text)
                .orElse("A snapshot fails with " + getCause()
                        + "\nCodecs, mappings, record constructors and @AfterLoad methods"
                        + " must accept every value that commands can create.");
    }
}
