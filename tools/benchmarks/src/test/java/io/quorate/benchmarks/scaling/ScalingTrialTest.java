package io.quorate.benchmarks.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.scaling.ScalingTrial.Speed;
import io.quorate.spi.ProtocolFactory;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("search")
class ScalingTrialTest {
    private static final Speed SLOW_APPLIER = new Speed(1_000, 100);
    private static final Speed SLOW_DISK = new Speed(1, 2_000);

    private final ProtocolFactory protocol = new Quorates("omnipaxos").factory();

    private double rate(Placement placement, Speed speed) {
        return new ScalingTrial(protocol, placement, speed, 1).commandsPerSecond(1_500);
    }

    @Test
    void withASlowApplierTheThroughputGrowsUntilTheBusiestMachineIsFull() {
        Placement nine = Placement.hashed(9, 8, 1);
        List<Integer> replicas = nine.groups().stream().flatMap(List::stream).toList();
        int max = IntStream.range(0, 9)
                .map(machine -> Collections.frequency(replicas, machine))
                .max()
                .orElseThrow();
        double limit = 1_000.0 * 8 / max;

        assertThat(rate(Placement.separate(3), SLOW_APPLIER)).isBetween(950.0, 1_050.0);
        assertThat(rate(nine, SLOW_APPLIER)).isBetween(0.9 * limit, 1.1 * limit).isGreaterThan(1_300);
    }

    @Test
    void withASlowDiskGroupsOnTheSameMachinesAreSlowerThanOneGroup() {
        assertThat(rate(Placement.hashed(3, 8, 1), SLOW_DISK)).isLessThan(rate(Placement.separate(3), SLOW_DISK) / 2);
    }
}
