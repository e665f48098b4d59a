package io.quorate.system.compatibility.data.formats;

import io.quorate.api.Codec;
import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.LeaderTime;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Hello;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import io.quorate.spi.Snapshot;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The values that several samples contain. Neighbouring fields differ, so that exchanging them changes the bytes. */
final class Values {
    static final NodeId N1 = NodeId.of("n1");
    static final NodeId N2 = NodeId.of("n2");
    static final UUID INCARNATION = new UUID(0x0102030405060708L, 9);
    static final Member MEMBER = new Member(N1, INCARNATION, "h:1");
    static final Ballot BALLOT = Ballot.of(300, -1, N2);
    static final Ballot LOWER_BALLOT = Ballot.of(2, 3, N1);
    static final Mark MARK = new Mark(200, 4);
    static final Snapshot SNAPSHOT = new Snapshot(MARK, 1000, -77);
    static final Hello.Start START =
            new Hello.Start(3, 77, List.of(new Hello.Start.Writer(-9, 1), new Hello.Start.Writer(8, 78)));
    static final Hello HELLO = new Hello("orders", N1, INCARNATION, START, "h:1", List.of("omnipaxos", "raft"));
    static final LeaderTime LEADER_TIME = new LeaderTime(new LeaderRound(1, LOWER_BALLOT), 5000);
    static final Configuration GENESIS = Configuration.genesis("raft", List.of(MEMBER));
    static final Configuration CONFIGURATION = new Configuration(
            200,
            1,
            "omnipaxos",
            List.of(MEMBER, member("n2", 2)),
            List.of(member("n3", 3)),
            List.of(member("n4", 4)),
            true,
            Optional.of(N2),
            new Quorums(2, 1),
            Map.of("zone", "a"));
    static final Epoch EPOCH = new Epoch(MARK, CONFIGURATION, Optional.of(GENESIS), Optional.empty());

    private Values() {}

    private static Member member(String name, int number) {
        return new Member(NodeId.of(name), new UUID(number, -number), "h:" + number);
    }

    /** Returns a command and an entry of the framework. */
    static EntryBlock entries() {
        EntryBlock block = new EntryBlock.Builder()
                .add(new Origin(N1, 2), 3, new byte[] {42})
                .add(EntryKind.NOOP, Optional.empty(), new byte[0])
                .build();
        block.stamp(9);
        return block;
    }

    static byte[] bytes(ByteBuffer buffer) {
        return Codec.bytes().decode(buffer.duplicate());
    }

    static byte[] joined(List<?> buffers) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        buffers.forEach(buffer -> all.writeBytes(bytes((ByteBuffer) buffer)));
        return all.toByteArray();
    }
}
