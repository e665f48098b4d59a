package metadata;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.testkit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import metadata.Metadata.Get;
import metadata.Metadata.Import;
import metadata.Metadata.Put;
import metadata.Metadata.TakeOver;
import metadata.proto.FileInfo;
import metadata.proto.PutRequest;
import org.junit.jupiter.api.Test;

class MetadataTest {
    @Test
    void aNewFieldWaitsForTheLastNode() {
        var cluster = TestCluster.of(3, FirstRelease.MACHINE);
        Put put = Put.of(Requests.putIfAbsent("/a", "alice"));
        cluster.restart("n1", Metadata.MACHINE);
        Replica<Table> upgraded = cluster.replica("n1");
        assertInstanceOf(Outcome.Dropped.class, upgraded.propose(put).join());

        cluster.restart("n2", Metadata.MACHINE);
        cluster.restart("n3", Metadata.MACHINE);
        cluster.advance(Duration.ofSeconds(5));
        assertTrue(upgraded.propose(put).join().orThrow());
        assertFalse(upgraded.propose(put).join().orThrow());

        Put unmarked = new Put(put.request(), false);
        assertTrue(upgraded.propose(unmarked).join().orThrow(), "the effect of the first release");
    }

    @Test
    void theCodecRefusesAnUnknownFieldInANestedMessage() throws IOException {
        FileInfo withField3 = FileInfo.parseFrom(new byte[] {3 << 3, 1});
        PutRequest request = PutRequest.newBuilder().setFile(withField3).build();
        assertThrows(IllegalArgumentException.class, () -> new ProtobufCodec<>(PutRequest.parser()).encode(request));
    }

    @Test
    void commandsRefuseAFileThatTheyCouldNotStore() throws IOException {
        FileInfo newer = FileInfo.parseFrom(new byte[] {3 << 3, 1}).toBuilder()
                .setPath("/a")
                .build();
        PutRequest request = PutRequest.newBuilder().setFile(newer).build();
        assertThrows(IllegalArgumentException.class, () -> new Import(List.of(newer)));
        assertThrows(IllegalArgumentException.class, () -> new FirstRelease.Put(request));
        assertThrows(IllegalArgumentException.class, () -> Put.of(request));
    }

    @Test
    void aDeposedLeaderCannotPurge() {
        var cluster = TestCluster.of(3, Metadata.MACHINE);
        Replica<Table> leader = cluster.replica(cluster.leader());
        leader.propose(Put.of(Requests.put("/trash/a", "alice"))).join().orThrow();

        var collector = new TrashCollector(leader, (file, token) -> {
            Replica<Table> successor = cluster.replica(cluster.changeLeader());
            successor.propose(new TakeOver()).join().orThrow();
        });
        collector.collect();
        assertTrue(leader.query(new Get("/trash/a")).join().orThrow().isPresent());
    }

    @Test
    void aLeaderTakesOverAgainAfterALateCommandOfItsPredecessor() {
        var cluster = TestCluster.of(3, Metadata.MACHINE);
        Replica<Table> deposed = cluster.replica(cluster.leader());
        Replica<Table> leader = cluster.replica(cluster.changeLeader());
        var collector = new TrashCollector(leader, (file, token) -> {});
        collector.collect();
        deposed.propose(new TakeOver()).join().orThrow();
        deposed.propose(Put.of(Requests.put("/trash/a", "alice"))).join().orThrow();

        collector.collect();
        collector.collect();
        assertTrue(leader.query(new Get("/trash/a")).join().orThrow().isEmpty());
    }

    @Test
    void aLeaderTakesOverAgainIfTheExternalSystemRefusesItsToken() {
        var cluster = TestCluster.of(3, Metadata.MACHINE);
        Replica<Table> leader = cluster.replica(cluster.leader());
        var highest = new AtomicLong();
        var collector = new TrashCollector(leader, (file, token) -> {
            if (token < highest.get()) {
                throw new IllegalStateException("the token is too old");
            }
        });
        collector.collect();
        highest.set(leader.propose(new TakeOver()).join().orThrow());
        leader.propose(Put.of(Requests.put("/trash/a", "alice"))).join().orThrow();

        assertThrows(IllegalStateException.class, collector::collect);
        collector.collect();
        assertTrue(leader.query(new Get("/trash/a")).join().orThrow().isEmpty());
    }
}
