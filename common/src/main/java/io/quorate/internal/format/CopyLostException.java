package io.quorate.internal.format;

/** The JVM has dropped the copy of a state, because the heap was full. The next snapshot is written without a copy. */
public final class CopyLostException extends RuntimeException {
    /** Creates the exception. */
    public CopyLostException() {
        super("the heap has no room for a copy of the state's collections, so commands wait while the snapshot is"
                + " written; start the JVM with a larger heap (-Xmx)");
    }
}
