package io.quorate.system.sim.searches;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.search.Simulation;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Checks that a seed gives the same run in every JVM. Iteration orders and identity hashes differ between JVMs. A run
 * that depends on them gives another result in a second JVM.
 */
public final class TraceHashes {
    private TraceHashes() {}

    /**
     * Runs seeds in this JVM.
     *
     * @param protocol creates the factory of the protocol
     * @param from the first seed
     * @param count the number of seeds
     * @return the trace hash of each seed
     */
    public static List<Long> here(Supplier<ProtocolFactory> protocol, long from, int count) {
        return LongStream.range(from, from + count)
                .mapToObj(seed -> new Simulation(SimSetup.swarm(protocol.get(), seed))
                        .run()
                        .traceHash())
                .toList();
    }

    /**
     * Runs seeds in a new JVM with the same class path.
     *
     * @param protocol creates the factory of the protocol; a public class with a public constructor without
     *     parameters
     * @param from the first seed
     * @param count the number of seeds
     * @return the trace hash of each seed
     * @throws IOException if the other JVM fails; the message contains its output
     */
    public static List<Long> elsewhere(Class<? extends Supplier<ProtocolFactory>> protocol, long from, int count)
            throws IOException {
        String output = Child.java(TraceHashes.class)
                .add(protocol.getName(), Long.toString(from), Integer.toString(count))
                .run()
                .output();
        List<Long> hashes = output.lines()
                .filter(line -> line.startsWith("hash "))
                .map(line -> Long.parseLong(line.substring(5)))
                .toList();
        if (hashes.size() != count) {
            throw new IOException("the other JVM gave " + hashes.size() + " of " + count + " hashes: " + output);
        }
        return new ArrayList<>(hashes);
    }

    /**
     * The main method of the new JVM.
     *
     * @param arguments the class name of the supplier, the first seed, and the number of seeds
     * @throws ReflectiveOperationException if the supplier does not exist
     */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        Supplier<?> supplier = Class.forName(arguments[0])
                .asSubclass(Supplier.class)
                .getConstructor()
                .newInstance();
        Supplier<ProtocolFactory> protocol = () -> (ProtocolFactory) supplier.get();
        for (long hash : here(protocol, Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]))) {
            System.out.println("hash " + hash);
        }
    }
}
