package io.quorate.browser.nodes;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.util.concurrent.Uninterruptibles;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.Replica;
import io.quorate.spi.Ballot;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Nodes in this process, with TCP on the loopback address and with logs in a temporary directory. */
public final class RealNodes implements Nodes {
    /** Small buffers and files, because many nodes share one heap and one disk. Timeouts keep their defaults. */
    private static final Config SETTINGS = ConfigFactory.parseString("""
            cluster = live, transport = wrapped
            limits { pending-bytes = 4MiB, tail-bytes = 2MiB, inbox-bytes = 8MiB }
            storage-file { segment-bytes = 4MiB, spare-bytes = 4MiB }""");

    private final String protocol;
    private final Config shared;
    private final Path directory;
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, RealNode> running = new TreeMap<>();
    private volatile Set<Link> cut = Set.of();

    /** Starts the nodes n1, n2 and so on. The autopilot keeps as many voters. */
    public RealNodes(String protocol, int count, boolean autopilot) {
        this.protocol = protocol;
        shared = autopilot
                ? ConfigFactory.parseMap(Map.of("voters", count, "replace-after", REPLACE_AFTER_MILLIS + "ms"))
                        .atKey("autopilot")
                        .withFallback(SETTINGS)
                : SETTINGS;
        try {
            directory = Files.createTempDirectory("quorate-live");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            IntStream.rangeClosed(1, count).forEach(number -> addresses.put("n" + number, FreePorts.address()));
            names().forEach(this::restart);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public List<String> names() {
        return List.copyOf(addresses.keySet());
    }

    @Override
    public Optional<Replica<Counter>> replica(String name) {
        return Optional.ofNullable(running.get(name)).map(RealNode::replica);
    }

    @Override
    public Optional<Ballot> round(String name) {
        return Optional.ofNullable(running.get(name)).flatMap(RealNode::round);
    }

    @Override
    public double millis() {
        return System.nanoTime() / 1e6;
    }

    @Override
    public void advance(long millis) {
        // The nodes have their own threads.
    }

    @Override
    public void waitFor(long millis) {
        Uninterruptibles.sleepUninterruptibly(millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void add(String name) {
        addresses.put(name, FreePorts.address());
        restart(name);
    }

    @Override
    public void remove(String name) {
        kill(name);
        addresses.remove(name);
    }

    @Override
    public void kill(String name) {
        Optional.ofNullable(running.remove(name)).ifPresent(RealNode::kill);
    }

    @Override
    public void restart(String name) {
        running.computeIfAbsent(
                name, down -> new RealNode(settings(name), peer -> cut.contains(new Link(name, peer.text()))));
    }

    private Config settings(String name) {
        String log = directory.resolve(name).toString();
        return ConfigFactory.parseMap(
                        Map.of("node", name, "protocol", protocol, "members", addresses, "storage-file.directory", log))
                .withFallback(shared)
                .atKey("quorate");
    }

    @Override
    public void pause(Set<String> names) {
        running.forEach((name, node) -> node.pause(names.contains(name)));
    }

    @Override
    public void cut(Set<Link> links) {
        cut = Set.copyOf(links);
    }

    @Override
    public void close() {
        names().forEach(this::kill);
        try {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
