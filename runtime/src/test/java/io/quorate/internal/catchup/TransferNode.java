package io.quorate.internal.catchup;

import io.quorate.api.NodeId;
import io.quorate.internal.Tasks;
import io.quorate.internal.log.FakeSnapshots;
import io.quorate.internal.snapshot.SnapshotCatalog;
import io.quorate.internal.wire.RuntimeMessage.OfSnapshot;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore.Published;
import io.quorate.spi.support.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** A replica that transfers snapshots: its store is permanent, and its process can be restarted. */
final class TransferNode {
    final FakeSnapshots store = new FakeSnapshots();
    final List<Snapshot> fetched = new ArrayList<>();
    boolean up = true;
    int wanted;
    long decided;
    Tasks lane = new Tasks();
    SnapshotCatalog catalog;
    /** True if it installs downloaded snapshots. */
    boolean installs = true;

    SnapshotTransfers transfers;

    private final TransferNet net;
    private final NodeId id;
    private TransferSettings settings;

    TransferNode(TransferNet net, NodeId id, TransferSettings settings) {
        this.net = net;
        this.id = id;
        this.settings = settings;
        start();
    }

    /** Ends a turn: tells the transfers the state of the epoch. */
    void turn() {
        transfers.follow(net.others(id), net.leader, decided);
    }

    private void published(Snapshot snapshot) {
        catalog.putAside(snapshot);
        if (installs) {
            catalog.add(snapshot);
        }
        fetched.add(snapshot);
        decided = snapshot.mark().index();
    }

    /** Starts a new process on the same store. */
    void start() {
        lane = new Tasks();
        catalog = new SnapshotCatalog(store, lane);
        up = true;
        store.list().forEach(published -> catalog.add(published.snapshot()));
        transfers = new SnapshotTransfers(
                new SnapshotStoreTasks(catalog.store(), lane, Runnable::run),
                catalog,
                settings,
                net.donors,
                new SnapshotTransfers.Calls(
                        (to, message) -> net.send(new TransferNet.Sent(id, to, (OfSnapshot) message)),
                        this::published,
                        () -> wanted++,
                        node -> net.nodes.get(node).up));
    }

    void settings(TransferSettings other) {
        settings = other;
        start();
    }

    void crash() {
        up = false;
    }

    void tick() {
        if (up) {
            transfers.tick();
            lane.runAll();
            turn();
        }
    }

    /** Publishes a snapshot with the given content. */
    Snapshot publish(long index, byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        Snapshot snapshot = new Snapshot(new Mark(index, 1), content.length, (int) checksum.getValue());
        put(snapshot, content);
        return snapshot;
    }

    /** Stores a snapshot with content that does not match its name. */
    void put(Snapshot snapshot, byte[] content) {
        store.contents.put(new Published(snapshot, false), content);
        catalog.add(snapshot);
    }

    byte[] content(Snapshot snapshot) {
        return store.contents.get(new Published(snapshot, true));
    }

    /** Restarts without this snapshot. */
    void forget(Snapshot snapshot) {
        store.delete(snapshot.mark());
        start();
    }

    static byte[] bytes(long seed, int length) {
        Randomness random = Randomness.of(seed, "content");
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextLong();
        }
        return bytes;
    }
}
