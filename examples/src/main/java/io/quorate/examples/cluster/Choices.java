package io.quorate.examples.cluster;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.cli.TextTable;
import io.quorate.internal.change.ChangeRequest;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Runs the same key-value store with the plugins of several files. Kills each leader under load, and removes it. */
public final class Choices {
    private static final int CLIENTS = 16;
    private static final int HEAP_MIB = 320;

    private final TextTable table = new TextTable(
            "file", "writes/s", "pause after the kill, ms", "removal of the dead node", "lost writes", "applied twice");
    private final long calmMillis;

    private Choices(long calmMillis) {
        this.calmMillis = calmMillis;
    }

    /**
     * Runs three processes for each file, and prints one table.
     *
     * @param directory an empty directory for the nodes
     * @param files settings that all nodes of a cluster share
     * @param calmMillis the length of the warm-up, and of each measurement
     * @return true if no write was lost or applied twice
     */
    public static boolean run(PrintStream out, Path directory, List<Path> files, long calmMillis)
            throws IOException, InterruptedException {
        Choices choices = new Choices(calmMillis);
        boolean good = true;
        for (int i = 1; i <= files.size(); i++) {
            Path file = files.get(i - 1);
            out.printf(Locale.ROOT, "[%d/%d] %s%n", i, files.size(), file);
            try (NodeProcesses nodes = new NodeProcesses(directory.resolve("cluster" + i), file, HEAP_MIB);
                    Load load = new Load(CLIENTS, nodes.redis(NodeProcesses.FIRST))) {
                good &= choices.measure(file.getFileName().toString(), nodes, load);
            }
        }
        out.printf(Locale.ROOT, "%n%s", choices.table);
        return good;
    }

    private boolean measure(String title, NodeProcesses nodes, Load load) throws IOException, InterruptedException {
        for (String name : NodeProcesses.FIRST) {
            nodes.start(name);
        }
        nodes.leader();
        load.start();
        observe(nodes, load); // Warms up the JIT compiler.
        Meter.Window calm = observe(nodes, load);
        nodes.kill(nodes.leader());
        String successor = nodes.leader();
        long pause =
                Math.max(load.meter.window().gapMillis(), observe(nodes, load).gapMillis());
        load.stop();
        load.serversAre(nodes.redis(nodes.names()));
        Writer.Verdict writes = load.check();
        table.row(
                title,
                String.format(Locale.ROOT, "%,.0f", calm.rate()),
                Long.toString(pause),
                removeDeadNode(nodes, successor),
                Long.toString(writes.lost()),
                Long.toString(writes.twice()));
        return writes.lost() == 0 && writes.twice() == 0;
    }

    private Meter.Window observe(NodeProcesses nodes, Load load) {
        NodeProcesses.pass(calmMillis);
        nodes.await("an answer to a client", load.meter::isAnswered);
        return load.meter.window();
    }

    private static String removeDeadNode(NodeProcesses nodes, String asked) throws IOException {
        Configuration next = nodes.status(asked)
                .configuration()
                .orElseThrow()
                .withVoters(nodes.names().toArray(String[]::new));
        Change.Result result = nodes.admin(asked).change(new ChangeRequest.Reconfigure(next), step -> {});
        return result.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
}
