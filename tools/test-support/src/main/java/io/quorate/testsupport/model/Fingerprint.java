package io.quorate.testsupport.model;

import io.quorate.spi.EntryRange.Run;

/** Computes a number of 64 bits from the parts of a state, in the order in which they are added. */
public final class Fingerprint {
    private long value;

    /**
     * Adds a number.
     *
     * @param part any number
     * @return this
     */
    public Fingerprint add(long part) {
        value = (value ^ part) * 0x9E3779B97F4A7C15L;
        value = (value ^ (value >>> 32)) * 0xD6E8FEB86659FD93L;
        value ^= value >>> 32;
        return this;
    }

    /**
     * Adds a log.
     *
     * @param part any log
     * @return this
     */
    public Fingerprint add(ModelLog part) {
        for (Run run : part.entries().runs()) {
            add(run.round()).add(run.kind().code()).add(run.count());
        }
        return add(part.last());
    }

    long value() {
        return value;
    }
}
