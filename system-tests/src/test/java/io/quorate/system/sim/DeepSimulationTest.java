package io.quorate.system.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Recovery;
import io.quorate.spi.SnapshotStore;
import io.quorate.system.Repository;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.internal.search.SimReport;
import io.quorate.testkit.mutant.Mutant;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.StorageMaker;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates whole clusters on this storage. Their disks lose unsynced data, tear and reorder writes, return wrong data,
 * become full, stop answering, and decay. {@code -Dsimulator.seeds=10000} runs 10,000 seeds. A failure names its seed
 * and the command that replays it.
 */
@Tag("slow")
class DeepSimulationTest {
    private static final int SEEDS = Level.seeds(3, 5, 60);
    private static final int WITHIN = 300;
    private static final long FROM = Long.getLong("quorate.seed", 1);

    private static SimSetup setup(Protocols protocol, long seed, StorageMaker maker) {
        String replay = "./quorate test DeepSimulationTest -Dsimulator.seeds=1 -Dquorate.seed=";
        return SimSetup.swarm(protocol.factory(), seed).on(new SimSetup.Files(maker, replay));
    }

    @ParameterizedTest
    @EnumSource
    void everySeedIsSafeAndRecovers(Protocols protocol) {
        SimReport total =
                Seeds.run(seed -> setup(protocol, seed, new MakingStorage().get()), FROM, SEEDS, report -> {});
        System.out.println(protocol + " on files: " + total);
        assertThat(total.seeds()).isEqualTo(SEEDS);
    }

    private static void isFound(StorageMaker wrong, String finding) {
        assertThatThrownBy(() -> Seeds.run(seed -> setup(Protocols.RAFT, seed, wrong), 1, WITHIN, report -> {}))
                .isInstanceOfSatisfying(
                        SimFailure.class,
                        e -> assertThat(e.finding())
                                .containsPattern(finding)
                                .contains("-Dsimulator.seeds=1 -Dquorate.seed="));
    }

    static Stream<Mutant> mutants() {
        String writer = "SegmentWriter.java";
        return Stream.of(
                Mutant.of(
                        "acknowledges before the sync",
                        "FrameWriter.java",
                        "file.appendDurably(buffer.flip(), at);",
                        "file.write(buffer.flip(), at);"),
                Mutant.of("forgets to sync the directory", writer, "disk.sync();\n        seal", "seal"),
                Mutant.of("trusts the cache", writer, "file.write(reader.view(segment.number(), at, count), at);", ""),
                Mutant.of("believes a frame without its checksum", "SegmentReader.java", "== body.checksum()", "!= 0"),
                Mutant.of("takes entries back", "LogState.java", "Math.min(last(), truncateFrom - 1)", "last()"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Repository.sources("storage-file"), "io.quorate.storage.file"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("mutant")
    void aWrongStorageIsCaught(Mutant mutant) {
        isFound(
                mutant.load(
                        Repository.sources("storage-file"),
                        "io.quorate.storage.file",
                        StorageMaker.class,
                        MakingStorage.class),
                "");
    }

    @Test
    @Tag("mutant")
    void aStorageThatDropsTheCellsIsCaught() {
        isFound((disk, random) -> new WithoutCells(new MakingStorage().get().on(disk, random)), "the storage finds");
    }

    /** Stores only entries. Promises and votes are lost in a crash. */
    private record WithoutCells(LogStorage real) implements LogStorage {
        @Override
        public Recovery recover() throws IOException {
            return real.recover();
        }

        @Override
        public void write(LogWrite write) throws IOException {
            Map<Cell, byte[]> kept = new EnumMap<>(Cell.class);
            kept.putAll(write.cells());
            kept.remove(Cell.PROTOCOL);
            real.write(new LogWrite(write.truncateFrom(), write.base(), write.first(), write.blocks(), kept));
        }

        @Override
        public EntryBlock read(long from, long to, int maxBytes) throws IOException {
            return real.read(from, to, maxBytes);
        }

        @Override
        public Optional<byte[]> readTypes() throws IOException {
            return real.readTypes();
        }

        @Override
        public boolean writeTypes(byte[] types) throws IOException {
            return real.writeTypes(types);
        }

        @Override
        public SnapshotStore snapshots() {
            return real.snapshots();
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
