package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The common part of tests that run up to three nodes over real sockets, each with a storage of its choice. */
abstract class StorageCluster {
    static final StateMachine<Sum> MACHINE = StateMachine.of(Sum::new).command(1, Add.class);
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path root;

    final List<String> addresses = List.of(FreePorts.address(), FreePorts.address(), FreePorts.address());
    final Map<Integer, Replica<Sum>> nodes = new TreeMap<>();
    QuorateBuilder builder = Quorate.builder();
    String protocol = "raft";
    int firstMembers = 3;

    static final class Sum {
        long value;
    }

    record Add() implements Command<Sum, Long> {
        @Override
        public Long apply(Sum sum, Context context) {
            return ++sum.value;
        }
    }

    Config config(int node, String settings) {
        StringBuilder text = new StringBuilder("cluster = c, node = n" + node + ", protocol = " + protocol);
        for (int i = 1; i <= firstMembers; i++) {
            text.append(", members.n" + i + " = \"" + addresses.get(i - 1) + "\"");
        }
        text.append(", address = \"" + addresses.get(node - 1) + "\", clients.allow.anonymous = [Add, subscribe]\n");
        return ConfigFactory.parseString(text + settings).atKey("quorate");
    }

    /** Returns the lines that choose a storage with a directory. */
    String storage(String name, String directory) {
        return "storage = " + name
                + (name.equals("memory")
                        ? "\n"
                        : "\nstorage-" + name + ".directory = \"\"\"" + root.resolve(directory) + "\"\"\"\n");
    }

    /** Starts or restarts a node. */
    void start(int node, String settings) {
        stop(node);
        nodes.put(node, builder.start(config(node, settings), MACHINE));
    }

    void stop(int node) {
        Optional.ofNullable(nodes.remove(node)).ifPresent(Replica::close);
    }

    @AfterEach
    void stopAll() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }

    void awaitService() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> nodes.values()
                        .forEach(node -> assertThat(node.status().canServe())
                                .as("%s", node.status())
                                .isTrue()));
    }

    void awaitWaitingNodes(int at, int count) {
        await().atMost(TIMEOUT).until(() -> nodes.get(at).status().waiting().size() == count);
    }

    long add(int node) {
        return nodes.get(node).propose(new Add()).join().orThrow();
    }

    long sum(int node) {
        return nodes.get(node).read(sum -> sum.value).join().orThrow();
    }
}
