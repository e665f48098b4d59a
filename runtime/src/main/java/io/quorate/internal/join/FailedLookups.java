package io.quorate.internal.join;

import io.quorate.spi.support.Ticks;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.Objects;
import java.util.stream.Stream;

/** Recognizes the failed lookup of a name, and tells for how long the JVM repeats this answer from its cache. */
final class FailedLookups {
    private static final int USUAL_SECONDS = 10;

    private FailedLookups() {}

    /** False for null. */
    static boolean isCauseOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(UnknownHostException.class::isInstance);
    }

    static long cacheTicks() {
        return cacheTicks(Objects.toString(Security.getProperty("networkaddress.cache.negative.ttl"), ""));
    }

    /** A cache that never expires gets the usual time, in which the members of an existing cluster can find this node. */
    static long cacheTicks(String setting) {
        long seconds = setting.strip().matches("[0-9]{1,9}") ? Long.parseLong(setting.strip()) : USUAL_SECONDS;
        return seconds * Ticks.ofMillis(1_000);
    }
}
