package io.quorate.internal.lanes;

/**
 * Marks a command that the callbacks of the application cannot delay or keep out, however many of them wait. Its future
 * completes on the loop or the applier, so only code of Quorate may wait for it, with work that never blocks.
 */
public interface UrgentCommand {}
