package io.quorate.system.process;

import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Hosts on this machine, connected by a bridge. Each host is a network namespace and has a small disk of its own. All of
 * it ends with this process, which {@link #sandbox} starts in private namespaces. There is no route to the outside.
 */
final class Network {
    private static final int TRANSPORT = 7400;
    private static final int REDIS = 6379;
    private static final String DISK_SIZE = "48m";

    private final Map<String, KvHost> hosts = new TreeMap<>();
    private final List<String> rules = new ArrayList<>();

    /** Creates an empty network. The process must run in a {@link #sandbox}. */
    Network() throws IOException {
        run("mount -t tmpfs none /run");
        Files.createDirectory(Path.of("/run/netns"));
        run("ip link set lo up");
        run("ip link add bridge type bridge");
        run("ip addr add 198.18.0.1/24 dev bridge");
        run("ip link set bridge up");
    }

    /** Returns a command that runs another one in private namespaces. It needs no root where users may create them. */
    static List<String> sandbox() {
        return List.of(
                "env",
                "PATH=" + System.getenv("PATH") + ":/usr/sbin:/sbin",
                "unshare",
                "--map-root-user",
                "--net",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc");
    }

    /** Returns the reason why this machine cannot create a network; empty if it can. */
    static String obstacle() {
        List<String> command = new ArrayList<>(sandbox());
        command.addAll(List.of(
                "sh",
                "-c",
                "mount -t tmpfs none /run && ip link add bridge type bridge && nft add table bridge faults"));
        return failure(command, "");
    }

    /** Adds a host with an empty disk. */
    KvHost add(String name, Path disk, Map<String, String> environment) throws IOException {
        String ip = "198.18.0." + (10 + hosts.size());
        run("ip netns add " + name);
        run("ip link add to-" + name + " type veth peer name eth0 netns " + name);
        run("ip link set to-" + name + " master bridge up");
        run("ip -n " + name + " addr add " + ip + "/24 dev eth0");
        run("ip -n " + name + " link set eth0 up");
        run("ip -n " + name + " link set lo up");
        run("mount -t tmpfs -o size=" + DISK_SIZE + " none " + Files.createDirectories(disk));
        hosts.put(name, new KvHost(disk, ip, TRANSPORT, REDIS, List.of("ip", "netns", "exec", name), environment));
        return hosts.get(name);
    }

    /**
     * Loses all messages from one host to another. A node sends them over connections that it has opened itself, so
     * messages in the other direction still arrive.
     */
    void cut(String from, String to) {
        rules.add(String.format(
                Locale.ROOT,
                "ip saddr %s ip daddr %s tcp dport %d drop",
                hosts.get(from).ip(),
                hosts.get(to).ip(),
                TRANSPORT));
        apply();
    }

    /** Loses random packets between all hosts, but not those of Redis clients. */
    void lose(int percent) {
        rules.add("numgen random mod 100 < " + percent + " drop");
        apply();
    }

    void heal() {
        rules.clear();
        apply();
    }

    private void apply() {
        String chain = rules.stream().map(rule -> rule + "\n").collect(Collectors.joining());
        run(List.of("nft", "-f", "-"), String.format(Locale.ROOT, """
            table bridge faults
            delete table bridge faults
            table bridge faults {
              chain links {
                type filter hook forward priority 0
                %s
              }
            }
            """, chain));
    }

    private static void run(String command) {
        run(List.of(command.split(" ")), "");
    }

    private static void run(List<String> command, String input) {
        String failure = failure(command, input);
        if (!failure.isEmpty()) {
            throw new IllegalStateException(String.join(" ", command) + " failed: " + failure + "\n" + input);
        }
    }

    /** Runs a command. Returns the reason if it fails, otherwise an empty text. */
    private static String failure(List<String> command, String input) {
        try {
            Child.Result result = Child.command(command).run(input);
            return result.exitCode() == 0
                    ? ""
                    : "exit code " + result.exitCode() + ", " + result.output().strip();
        } catch (IOException e) {
            return e.getMessage();
        }
    }
}
