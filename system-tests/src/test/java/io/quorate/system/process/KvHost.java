package io.quorate.system.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A place for a node of a {@link KvCluster}.
 *
 * @param disk the parent of the node's directory
 * @param ip the address of the host
 * @param transport the port for other nodes
 * @param redis the port for clients
 * @param launcher the command that starts other commands on the host; empty for this machine
 * @param environment additional environment variables for the process
 */
record KvHost(Path disk, String ip, int transport, int redis, List<String> launcher, Map<String, String> environment) {
    KvHost {
        launcher = List.copyOf(launcher);
        environment = Map.copyOf(environment);
    }

    boolean isLoopback() {
        return ip.startsWith("127.");
    }

    /** Returns the address for other nodes. */
    String address() {
        return ip + ":" + transport;
    }
}
