package io.quorate.examples.cluster;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.cli.TextTable;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.change.ChangeRequest;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Changes or damages a cluster step by step while clients write. Measures the effect of each step on the clients. */
final class Scenario implements AutoCloseable {
    private static final int CLIENTS = 16;

    final NodeProcesses nodes;
    final Load load;
    private final PrintStream out;
    private final String protocol;
    private final long mib;
    private final long calmMillis;
    private final List<Step> steps = new ArrayList<>();
    private long began;
    private String lastSaid = "";

    /** The work of one step. */
    interface Action {
        void run() throws IOException;
    }

    /**
     * The effect of one step on clients.
     *
     * @param title the name of the step
     * @param before the answers before the step
     * @param during the answers during the step
     * @param after the answers after the step
     */
    record Step(String title, Meter.Window before, Meter.Window during, Meter.Window after) {
        private String[] cells() {
            return new String[] {
                title,
                String.format(Locale.ROOT, "%.1f", during.seconds()),
                String.format(Locale.ROOT, "%,.0f", before.rate()),
                String.format(Locale.ROOT, "%,.0f", during.rate()),
                String.format(Locale.ROOT, "%,.0f", after.rate()),
                Long.toString(Math.max(during.gapMillis(), after.gapMillis())),
                Long.toString(Math.max(during.waitMillis(), after.waitMillis()))
            };
        }
    }

    /**
     * The result of all steps.
     *
     * @param steps the steps
     * @param verdict the comparison of the stored state with the answers that clients received
     * @param equal true if all nodes have the same state
     */
    record Result(List<Step> steps, Writer.Verdict verdict, boolean equal) {
        /** True if no write was lost or applied twice, and the nodes have the same state. */
        boolean isGood() {
            return verdict.lost() == 0 && verdict.twice() == 0 && verdict.acknowledged() > 0 && equal;
        }
    }

    /**
     * Prepares a scenario.
     *
     * @param out the stream for the output
     * @param directory the directory for the nodes' files
     * @param protocol the first protocol
     * @param mib the size of the state in MiB, which each node holds in memory
     * @param calmMillis the time to measure before and after each step
     */
    Scenario(PrintStream out, Path directory, String protocol, long mib, long calmMillis) throws IOException {
        this.out = out;
        this.protocol = protocol;
        this.mib = mib;
        this.calmMillis = calmMillis;
        nodes = new NodeProcesses(directory, protocol, 320 + mib * 3 / 2);
        load = new Load(CLIENTS, nodes.redis(NodeProcesses.FIRST));
    }

    /** Starts three nodes, and clients that write until the end. Returns the name of the leader. */
    String start() throws IOException {
        out.printf(
                Locale.ROOT,
                "%nThree nodes of a key-value store run %s, each in its own process%s.%n"
                        + "%d clients write over the Redis protocol until the end.%n",
                protocol,
                mib == 0 ? "" : ", with a state of " + mib + " MiB",
                CLIENTS);
        for (String name : NodeProcesses.FIRST) {
            nodes.start(name);
        }
        String leader = nodes.leader();
        load.fill(mib);
        for (String name : NodeProcesses.FIRST) {
            nodes.awaitCaughtUp(name, leader);
            nodes.admin(name).snapshot();
        }
        load.start();
        NodeProcesses.pass(calmMillis);
        return nodes.leader();
    }

    void step(String title, Action action) throws IOException {
        load.meter.window();
        Meter.Window before = measure();
        out.printf(Locale.ROOT, "%n%d. %s%n", steps.size() + 1, title);
        began = System.nanoTime();
        action.run();
        Meter.Window during = load.meter.window();
        steps.add(new Step(title, before, during, measure()));
    }

    /** Measures for some time, and until a client has got an answer. */
    private Meter.Window measure() {
        NodeProcesses.pass(calmMillis);
        nodes.await("an answer to a client", load.meter::isAnswered);
        return load.meter.window();
    }

    /** Prints a line of several words, unless it differs from the last one only in its numbers. */
    void say(String line) {
        String news = line.strip();
        String kind = news.replaceAll("[0-9]+", "");
        if (news.contains(" ") && !kind.equals(lastSaid)) {
            out.printf(Locale.ROOT, "  %6.2f s  %s%n", (System.nanoTime() - began) / 1e9, news);
        }
        lastSaid = kind;
    }

    /** Starts a node that is not a member yet. */
    void join(String name) throws IOException {
        nodes.start(name);
        say(name + " starts with an empty directory; its file names the first three members");
    }

    /** Changes the voters and the protocol through one node. New voters must have joined. */
    void change(String asked, String protocol, List<String> voters) throws IOException {
        nodes.await("all voters to be known to " + asked, () -> knows(nodes.status(asked), voters));
        ReplicaStatus now = nodes.status(asked);
        String leader = now.leader().map(NodeId::text).filter(voters::contains).orElse(asked);
        Configuration next = now.configuration()
                .orElseThrow()
                .withVoters(voters.toArray(String[]::new))
                .withProtocol(protocol)
                .withLeader(leader);
        Change.Result result = nodes.admin(asked)
                .change(new ChangeRequest.Reconfigure(next), step -> say(step.step() + " " + step.detail()));
        if (!(result instanceof Change.Result.Done done)) {
            throw new IllegalStateException("the change through " + asked + " ended with: " + result);
        }
        say("done: " + done.configuration().protocol() + " on "
                + done.configuration().voterIds());
        load.serversAre(nodes.redis(voters));
    }

    private static boolean knows(ReplicaStatus status, List<String> voters) {
        List<String> known = new ArrayList<>();
        status.waiting().forEach(member -> known.add(member.id().text()));
        status.configuration()
                .ifPresent(now ->
                        now.members().forEach(member -> known.add(member.id().text())));
        return known.containsAll(voters);
    }

    /** Stops the clients, prints the measurements, and compares all acknowledged writes with the stored state. */
    Result end() throws IOException, InterruptedException {
        load.stop();
        TextTable table = new TextTable(
                "", "seconds", "writes/s before", "during", "after", "longest gap, ms", "longest wait of one client");
        steps.forEach(step -> table.row(step.cells()));
        StateCheck states = nodes.admin(nodes.leader()).check();
        Result result = new Result(List.copyOf(steps), load.check(), states.isComplete() && states.isEqual());
        out.printf(
                Locale.ROOT,
                "%n%s%n%,d acknowledged writes: %d lost, %d applied twice. %,d writes had an unknown result. The states %s.%n",
                table,
                result.verdict.acknowledged(),
                result.verdict.lost(),
                result.verdict.twice(),
                result.verdict.unknown(),
                result.equal ? "of all nodes are equal" : "DIFFER: " + states);
        return result;
    }

    @Override
    public void close() {
        load.close();
        nodes.close();
    }
}
