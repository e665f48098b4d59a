package io.quorate.internal.catchup;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LogCache;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.wire.RuntimeMessage.FetchRequest;
import io.quorate.internal.wire.RuntimeMessage.FetchResponse;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Mark;
import io.quorate.spi.Outgoing;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.Ready;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A learner and its donors, which all have the same decided log. Time is in ticks. */
final class EntryNet {
    static final int CHUNK = 1_000;
    static final TransferSettings BOUNDS = new TransferSettings(CHUNK, 4 * CHUNK, 1L << 30, 1L << 30, 6_000);
    static final NodeId SELF = NodeId.of("n9");

    final Map<NodeId, Donor> donors = new TreeMap<>();
    final List<EntryBlock> log = new ArrayList<>();
    /** The entries on the learner's disk. */
    final List<EntryBlock> disk = new ArrayList<>();

    final List<NodeId> behind = new ArrayList<>();
    Optional<NodeId> leader = Optional.empty();
    LearnerCore learner;
    boolean diskHangs;
    Mark base = Mark.NONE;

    private final List<Due> underWay = new ArrayList<>();
    private long written;
    private long now;

    private record Due(long at, Runnable arrival) {}

    /** A member that sends entries. */
    final class Donor {
        final NodeId id;
        final List<FetchRequest> requests = new ArrayList<>();
        final List<FetchResponse> given = new ArrayList<>();
        final LogCache cache = new LogCache(0, Long.MAX_VALUE);
        final RateLimiter rate;
        final EntryServer server;
        boolean up = true;
        boolean mute;
        int delay = 1;
        long held;
        long begins;

        Donor(NodeId id, long bytesPerSecond) {
            this.id = id;
            this.rate = new RateLimiter(bytesPerSecond);
            LogWriter writer =
                    new LogWriter(new FakeStorage(), 0, Runnable::run, Runnable::run, System::nanoTime, failure -> {
                        throw new AssertionError(failure);
                    });
            this.server = new EntryServer(
                    new EntryLoader(cache, writer),
                    CHUNK,
                    rate,
                    (to, message) -> give((FetchResponse) message),
                    peer -> behind.add(id));
        }

        private void give(FetchResponse response) {
            given.add(response);
            underWay.add(new Due(now + delay, () -> learner.receive(id, response)));
        }

        void request(FetchRequest request) {
            requests.add(request);
            if (!mute) {
                server.request(SELF, request);
            }
        }

        void turn() {
            rate.tick();
            server.turn(held, begins, new KnownLeader(leader, Ballot.of(1, 0, NodeId.of("n1"))));
        }

        long entriesGiven() {
            return given.stream()
                    .mapToLong(response -> response.entries().count())
                    .sum();
        }
    }

    EntryNet(String... names) {
        for (String name : names) {
            add(name, 1L << 30);
        }
    }

    Donor add(String name, long bytesPerSecond) {
        Donor donor = new Donor(NodeId.of(name), bytesPerSecond);
        donors.put(donor.id, donor);
        log.forEach(entry -> donor.cache.append(donor.cache.last() + 1, entry));
        donor.held = log.size();
        return donor;
    }

    Donor donor(String name) {
        return donors.get(NodeId.of(name));
    }

    static Configuration configuration() {
        List<Member> members = Stream.of("n1", "n2", "n3")
                .map(name -> new Member(NodeId.of(name), new UUID(1, name.hashCode()), name + ":1"))
                .toList();
        return Configuration.genesis("omnipaxos", members);
    }

    /** Decides more entries. All nodes except the learner have them. */
    void decide(int count, int size) {
        for (int i = 0; i < count; i++) {
            decide(EntryBlock.of(EntryKind.COMMAND, 1, new byte[size]));
        }
    }

    void decide(EntryBlock entry) {
        log.add(entry);
        for (Donor donor : donors.values()) {
            donor.cache.append(donor.cache.last() + 1, entry);
            donor.held = donor.cache.last();
        }
    }

    /** Starts the learner with the entries on its disk. */
    void start(Optional<Epoch> goal, Donors policy) {
        EntryBlock.Builder all = new EntryBlock.Builder();
        disk.forEach(all::add);
        EntryRange found = disk.isEmpty() ? EntryRange.EMPTY : EntryRange.of(base.index() + 1, all.build());
        TreeMap<Long, Configuration> changes = new TreeMap<>();
        learner = new LearnerCore(
                new ProtocolSetup(
                        SELF,
                        new UUID(9, 9),
                        configuration(),
                        changes,
                        false,
                        1,
                        Optional.empty(),
                        base,
                        found,
                        base.index() + disk.size()),
                goal,
                policy,
                BOUNDS);
        underWay.clear();
        written = 0;
        learner.others(donors.keySet());
    }

    void start() {
        start(Optional.empty(), Donors.ALL);
    }

    /** Tells the learner the progress of all donors. */
    void reportProgress() {
        donors.values().stream().filter(donor -> donor.up).forEach(donor -> learner.heard(donor.id, donor.held));
    }

    void tick() {
        now++;
        for (Due due : List.copyOf(underWay)) {
            if (due.at <= now) {
                underWay.remove(due);
                due.arrival.run();
            }
        }
        learner.tick();
        Ready ready = learner.ready();
        for (EntryRange range : ready.writes().append()) {
            EntryBlock block = range.block().orElseThrow();
            for (int i = 0; i < block.count(); i++) {
                disk.add(block.slice(i, i + 1));
            }
        }
        written = Math.max(written, ready.batch());
        if (!diskHangs) {
            learner.persisted(written);
        }
        for (Outgoing outgoing : ready.send()) {
            Donor donor = donors.get(outgoing.to());
            if (donor.up) {
                underWay.add(new Due(now + donor.delay, () -> donor.request((FetchRequest) outgoing.message())));
            }
        }
        donors.values().stream().filter(donor -> donor.up).forEach(Donor::turn);
    }

    void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick();
        }
    }

    boolean runUntil(BooleanSupplier done, int ticks) {
        for (int i = 0; i < ticks && !done.getAsBoolean(); i++) {
            tick();
        }
        return done.getAsBoolean();
    }

    /** Runs until the learner's disk has all decided entries. */
    boolean runUntilLearned(int ticks) {
        return runUntil(() -> base.index() + disk.size() >= log.size(), ticks);
    }
}
