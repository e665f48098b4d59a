package io.quorate.system.compatibility.data;

/** The conditions under which {@link FalseAlarmsTest} runs healthy nodes. Two slow cores can carry each load. */
enum HardDay {
    /** A cold start straight into an import at a follower, with slow syncs and a CPU quota. */
    IMPORT(1, 1, 0),

    /** 200 remote clients with TLS, on busy cores. */
    CROWD(1, 200, 1),

    /** A cold start of 16 lightly loaded groups in each process, on busy cores. */
    GROUPS(16, 1, 2);

    final int groups;
    final int clientsPerGroup;

    /** The commands a second of each client; 0 for as many as the cluster takes. */
    final int rate;

    HardDay(int groups, int clientsPerGroup, int rate) {
        this.groups = groups;
        this.clientsPerGroup = clientsPerGroup;
        this.rate = rate;
    }

    /** Includes the holder of each group's lease. */
    int clients() {
        return groups * (clientsPerGroup + 1);
    }

    int syncMillis() {
        return this == IMPORT ? 150 : 0;
    }

    boolean usesTls() {
        return this == CROWD;
    }
}
