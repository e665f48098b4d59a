package io.quorate.benchmarks.stored;

import java.util.Locale;

/** The databases for which Quorate has a store. */
public enum Database {
    SQLITE,
    ROCKSDB;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
