package io.quorate.examples.shards;

import com.typesafe.config.Config;
import io.quorate.Quorate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs a node with {@link Counters}. It reads its file again and again, so that an operator can edit the list of nodes. */
public final class CounterNode {
    private CounterNode() {}

    /**
     * Runs until a replica halts, or the process ends.
     *
     * @param args the file with {@code quorate}, {@code shards.groups} and {@code shards.nodes}; then {@code --form} at
     *     the first start of the first nodes
     */
    public static void main(String... args) throws IOException, InterruptedException {
        Path file = Path.of(args[0]);
        // @start region=node
        Config config = Quorate.read(file);
        try (var node = new ShardNode<>(config, config.getInt("shards.groups"), Counters.MACHINE)) {
            if (List.of(args).contains("--form")) {
                node.form(nodes(file));
            }
            while (node.isAlive()) {
                node.place(nodes(file));
                Thread.sleep(1_000);
            }
        }
        // @end region=node
        throw new IllegalStateException(
                "a replica has halted; remove the cause that the log names, and restart the node");
    }

    private static Map<String, String> nodes(Path file) {
        Config list = Quorate.read(file).getConfig("shards.nodes");
        Map<String, String> nodes = new TreeMap<>();
        list.root().keySet().forEach(name -> nodes.put(name, list.getString(name)));
        return nodes;
    }
}
