package io.quorate.internal.change;

/** Marks a policy whose lag counts as the default one. The simulator scales the default down, so that few commands imitate a high load. */
public interface ScaledDefaultLag {}
