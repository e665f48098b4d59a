package io.quorate.testkit.internal.life;

/** The ways in which a process runs, but is of no use. */
public enum Ailment {
    DEAF,
    MUTE,
    CLOSED_PORT,
    HUNG_STATE_MACHINE,
    HUNG_DISK,
    RESTART_LOOP
}
