package io.quorate.system.mutants;

/** What a {@link Trial} has shown about a mistake. */
record Verdict(Kind kind, String detail) {
    enum Kind {
        /** A test fails with the mistake, and passes without it. */
        CAUGHT,
        /** All named tests pass with the mistake. */
        SURVIVED,
        /** The trial has shown neither. */
        INCONCLUSIVE
    }

    @Override
    public String toString() {
        return kind + " " + detail;
    }
}
