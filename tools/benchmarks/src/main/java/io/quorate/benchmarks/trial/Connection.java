package io.quorate.benchmarks.trial;

/** A candidate's own client, which reaches one replica through a socket. */
public interface Connection extends Target, AutoCloseable {
    @Override
    void close();
}
