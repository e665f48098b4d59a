package io.quorate.examples.shards;

import com.typesafe.config.Config;
import io.quorate.Quorate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/** Runs a node with {@link Counters}. It reads its file again and again, so that an operator can edit the list of nodes. */
public final class CounterNode {
    private CounterNode() {}

    /**
     * Runs until the process ends. A replica that halts stays down until the next start, and the others go on.
     *
     * @param args the file with {@code quorate}, {@code shards.groups} and {@code shards.nodes}; then {@code --form} at
     *     the first start of the first nodes
     */
    public static void main(String... args) throws IOException, InterruptedException {
        System.getProperties().putIfAbsent("logback.configurationFile", "io/quorate/examples/shards/logback.xml");
        Path file = Path.of(args[0]);
        Config config = Quorate.read(file);
        try (var node = new ShardNode<>(config, config.getInt("shards.groups"), Counters.MACHINE)) {
            if (List.of(args).contains("--form")) {
                node.form(nodes(file));
            }
            node.place(nodes(file)); // At the start, a wrong file ends the node.
            String reported = "";
            while (true) {
                Thread.sleep(1_000);
                try {
                    node.place(nodes(file));
                    reported = "";
                } catch (IOException | RuntimeException e) {
                    if (!reported.equals(e.toString())) {
                        reported = e.toString();
                        LoggerFactory.getLogger(CounterNode.class).error("the placement stays as it is: {}", reported);
                    }
                }
            }
        }
    }

    private static Map<String, String> nodes(Path file) {
        Config list = Quorate.read(file).getConfig("shards.nodes");
        Map<String, String> nodes = new TreeMap<>();
        list.root().keySet().stream().filter(list::hasPath).forEach(name -> nodes.put(name, list.getString(name)));
        return nodes;
    }
}
