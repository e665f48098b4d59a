package io.quorate.benchmarks.run;

import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.scaling.Placement;
import io.quorate.benchmarks.scaling.ScalingTrial;
import io.quorate.benchmarks.scaling.ScalingTrial.Speed;
import io.quorate.cli.UsageException;
import io.quorate.spi.ProtocolFactory;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Simulates the growth of the throughput with the number of machines. */
@Command(
        name = "scaling",
        description = "Simulates many groups on 3 to 18 machines, each with one processor and one disk. Prints the"
                + " throughput relative to three machines. Time is virtual, so every run prints the same figures.")
final class ScalingCommand implements Callable<Integer> {
    private static final List<Integer> MACHINES = List.of(3, 5, 6, 9, 18);
    private static final int COMMANDS = 4_500;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--protocol",
            description = "The protocol to simulate; ${DEFAULT-VALUE} by default.",
            defaultValue = "omnipaxos")
    private String protocol;

    @Option(
            names = "--seed",
            description = "Selects the hash and the order of events; ${DEFAULT-VALUE} by default.",
            defaultValue = "1")
    private int seed;

    @Override
    public Integer call() {
        List<String> protocols = Candidates.protocols();
        UsageException.check(protocols.contains(protocol), Candidates.unknown("protocol", protocol, protocols));
        table("The applier is the limit: 1 ms for a command, 0.1 ms for a sync", new Speed(1_000, 100));
        table("The disk is the limit: 0.001 ms for a command, 2 ms for a sync", new Speed(1, 2_000));
        return 0;
    }

    private void table(String title, Speed speed) {
        PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
        out.printf(Locale.ROOT, "%s, %d outstanding commands%n%-20s", title, ScalingTrial.WINDOW, "machines");
        MACHINES.forEach(machines -> out.printf(Locale.ROOT, "%6d", machines));
        out.println("  commands/s on 3");
        row(out, "separate clusters", speed, Placement::separate);
        row(out, "16 groups", speed, machines -> Placement.hashed(machines, 16, seed));
        row(out, "64 groups", speed, machines -> Placement.hashed(machines, 64, seed));
    }

    private void row(PrintWriter out, String label, Speed speed, IntFunction<Placement> placement) {
        ProtocolFactory factory = new Quorates(protocol).factory();
        List<Double> rates = MACHINES.stream()
                .map(machines ->
                        new ScalingTrial(factory, placement.apply(machines), speed, seed).commandsPerSecond(COMMANDS))
                .toList();
        out.printf(Locale.ROOT, "%-20s", label);
        rates.forEach(rate -> out.printf(Locale.ROOT, "%6.1f", rate / rates.get(0)));
        out.printf(Locale.ROOT, "%,17.0f%n", rates.get(0));
    }
}
