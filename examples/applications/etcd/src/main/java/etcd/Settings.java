package etcd;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.TreeSet;

/** The section {@code etcd} of a node's file, which explains each setting. */
record Settings(InetSocketAddress address, long quota, Announce announcement) {
    private static final Set<String> NAMES = Set.of("host", "port", "quota", "recoveries");
    private static final long MAX_QUOTA = 512 << 20;
    /** The rest of the heap is for deletions, snapshots, the replica's buffers and the garbage collector. */
    private static final int HEAP_PER_QUOTA = 6;

    static Settings of(Config file) {
        Config etcd = file.getConfig("etcd");
        for (String name : etcd.root().keySet()) {
            require(NAMES.contains(name), etcd, name, "the only settings are " + new TreeSet<>(NAMES));
        }
        long quota = etcd.getBytes("quota");
        long largest = Math.min(MAX_QUOTA, Runtime.getRuntime().maxMemory() / HEAP_PER_QUOTA);
        require(
                quota > 0 && quota <= largest,
                etcd,
                "quota",
                "with this heap (-Xmx), it must be from 1 byte to " + (largest >> 20) + "MiB");
        int port = etcd.getInt("port");
        require(port > 0 && port <= 65_535, etcd, "port", "it must be from 1 to 65535");
        String host = etcd.getString("host");
        InetSocketAddress address = new InetSocketAddress(host, port);
        require(!address.isUnresolved(), etcd, "host", "this name cannot be looked up");
        require(
                address.getAddress().isLoopbackAddress(),
                etcd,
                "host",
                "the port has no authentication, so it must be a loopback address such as 127.0.0.1");
        String url = "http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        return new Settings(
                address,
                quota,
                new Announce(
                        file.getString("quorate.node"),
                        url,
                        file.getString("quorate.cluster"),
                        etcd.getInt("recoveries")));
    }

    private static void require(boolean holds, Config etcd, String name, String rule) {
        if (!holds) {
            throw new ConfigException.BadValue(etcd.root().get(name).origin(), "etcd." + name, rule);
        }
    }
}
