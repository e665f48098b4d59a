package io.quorate.internal.format;

/** An encoding has stopped, because the value is larger than its limit. */
public final class TooLargeException extends IllegalArgumentException {
    TooLargeException(String message) {
        super(message);
    }
}
