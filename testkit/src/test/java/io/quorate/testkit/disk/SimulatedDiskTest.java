package io.quorate.testkit.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.disk.DiskFile;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedDiskTest {
    @ParameterizedTest
    @CsvSource({"true, 020 023 120 123", "false, 123"})
    void aDirectAppendMakesOnlyItsOwnSectorsDurable(boolean direct, String expected) throws Exception {
        Map<String, byte[]> start = Map.of("a", new byte[2048]);
        SimulatedDisk disk = new SimulatedDisk(start).appending(direct);
        DiskFile file = disk.open("a");
        file.write(ByteBuffer.wrap(new byte[] {1}), 511);
        file.write(ByteBuffer.wrap(new byte[] {3}), 1024);
        file.appendDurably(ByteBuffer.wrap(new byte[] {2}), 600);

        Set<String> found = new TreeSet<>();
        CrashImages.atEnd(start, disk.journal(), 1, (done, image) -> {
            byte[] bytes = image.get("a");
            found.add("" + bytes[511] + bytes[600] + bytes[1024]);
        });
        assertThat(found).containsExactly(expected.split(" "));
    }
}
