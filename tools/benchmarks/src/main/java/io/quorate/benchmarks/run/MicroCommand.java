package io.quorate.benchmarks.run;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Runs the JMH benchmarks of small parts. */
@Command(
        name = "micro",
        description = "Measures single parts with JMH: codecs, quorum arithmetic, the log on a RAM disk, the simulator."
                + " Takes the arguments of JMH, for instance -f 1 -i 3 Codec.")
final class MicroCommand implements Callable<Integer> {
    @Unmatched
    private String[] arguments = {};

    @Override
    public Integer call() throws Exception {
        org.openjdk.jmh.Main.main(arguments);
        return 0;
    }
}
