package visits;

import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.coordination.Coordination;
import java.nio.file.Path;
import java.util.Map;

/** Counts on two nodes in the working directory, takes snapshots, and starts the nodes again. */
public final class Visits {
    private static final Map<String, String> MEMBERS = Map.of("n1", "127.0.0.1:22021", "n2", "127.0.0.1:22022");

    public static void main(String[] args) {
        try (var n1 = start("n1");
                var n2 = start("n2");
                var first = Coordination.of(n1);
                var second = Coordination.of(n2)) {
            first.counter("visits").add(40).join().orThrow();
            second.counter("visits").add(2).join().orThrow();
            n1.snapshot().join();
            n2.snapshot().join();
        }
        try (var n1 = start("n1");
                var n2 = start("n2");
                var second = Coordination.of(n2)) {
            System.out.println("after a restart: " + second.counter("visits").get().join().orThrow());
        }
    }

    private static Replica<?> start(String node) {
        return Quorate.start(node, MEMBERS, Path.of("data", node), Coordination.MACHINE);
    }
}
