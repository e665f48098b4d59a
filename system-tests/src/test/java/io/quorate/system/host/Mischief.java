package io.quorate.system.host;

/** What code of the application does when the replica calls it. */
enum Mischief {
    BLOCKS,
    THROWS_AN_ERROR,
    SETS_THE_INTERRUPT_FLAG,
    WAITS_FOR_A_COMMAND,
    CLOSES_THE_REPLICA
}
