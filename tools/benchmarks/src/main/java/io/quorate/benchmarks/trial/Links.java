package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.delay.Relay;
import java.time.Duration;
import java.util.List;

/**
 * Puts a relay in front of each replica. Replicas and clients know only the ports of the relays, so every connection passes
 * exactly one of them.
 */
public final class Links implements AutoCloseable {
    private final List<Relay> relays;
    private final List<NodeSpec> specs;

    /**
     * Starts the relays.
     *
     * @param direct all replicas, in the order of their numbers
     * @param delay the one-way delay of every link; zero needs no relays
     */
    public Links(List<NodeSpec> direct, Duration delay) {
        relays = delay.isZero()
                ? List.of()
                : direct.stream().map(spec -> Relay.to(spec.port(), delay)).toList();
        List<Integer> ports = relays.stream().map(Relay::port).toList();
        specs = delay.isZero()
                ? List.copyOf(direct)
                : direct.stream()
                        .map(spec -> new NodeSpec(
                                spec.number(), ports, spec.directory(), spec.durable(), spec.port(), delay))
                        .toList();
    }

    /**
     * Returns the replicas with the addresses that lead through the relays.
     *
     * @return the replicas in the order of their numbers
     */
    public List<NodeSpec> specs() {
        return specs;
    }

    @Override
    public void close() {
        relays.forEach(Relay::close);
    }
}
