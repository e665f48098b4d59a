package io.quorate.internal.format;

/** A value is nested more deeply than {@link ValueFormat#below} allows. */
final class TooDeepException extends IllegalArgumentException {
    static final int MAX_BUILT_LEVELS = ValueFormat.MAX_LEVELS - ValueFormat.BUILT;

    TooDeepException() {
        super("too many values are nested: the limit is " + ValueFormat.MAX_LEVELS + " levels in a command or a query,"
                + " and " + MAX_BUILT_LEVELS + " in a result or the state");
    }
}
