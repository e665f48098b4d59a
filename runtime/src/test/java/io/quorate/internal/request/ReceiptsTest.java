package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.Nodes;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.Outbox;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Message;
import io.quorate.spi.Origin;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Status;
import io.quorate.spi.wire.MessageCodec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader n1 of five voters has sent the entries up to 10, and has decided those up to 2. */
class ReceiptsTest {
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");
    private static final NodeId N3 = NodeId.of("n3");
    private static final Configuration FIVE = Configuration.genesis(
            "toy", Stream.of("n1", "n2", "n3", "n4", "n5").map(Nodes::member).toList());
    private static final Status LEADER = status(Role.LEADER);

    private record Append(EntryRange entries) implements Message {}

    private final Outbox outbox = new Outbox(
            null, null, channel -> MessageCodec.of(Append.class, (append, out) -> {}, in -> null), 1_000, () -> 0);
    private final Receipts receipts = new Receipts(N1, outbox);

    private static Status status(Role role) {
        return new Status(role, Optional.of(N1), Ballot.BOTTOM, Ballot.BOTTOM, FIVE, 12, 2, 2);
    }

    @BeforeEach
    void sendEntries() {
        outbox.address(new Frame.Address(1, 0, 1));
        EntryBlock block =
                new EntryBlock.Builder().add(new Origin(N1, 1), 1, new byte[1]).build();
        Stream.of(N2, N3).forEach(to -> outbox.sendAttached(new Outgoing(to, new Append(EntryRange.of(10, block)))));
    }

    @Test
    void oneFastLinkDoesNotHideTheQueuesBeforeAQuorum() {
        receipts.answered(N2, 10, LEADER);
        assertThat(receipts.delivered(LEADER)).isEqualTo(2);
        receipts.answered(N3, 7, LEADER);
        assertThat(receipts.delivered(LEADER)).isEqualTo(7);
    }

    @Test
    void anAnswerToTheQuickFailoverConfirmsNothing() {
        receipts.answered(N2, 10, LEADER);
        receipts.answered(N3, 5_000_000, LEADER);
        assertThat(receipts.delivered(LEADER)).isEqualTo(2);
    }

    @Test
    void aSingleVoterHasNoLinkToWaitFor() {
        Configuration alone = Configuration.genesis("toy", List.of(Nodes.member("n1")));
        Status status = new Status(Role.LEADER, Optional.of(N1), Ballot.BOTTOM, Ballot.BOTTOM, alone, 12, 2, 2);
        assertThat(receipts.delivered(status)).isEqualTo(12);
    }

    @Test
    void aFollowerDoesNotWaitForItsDisk() {
        assertThat(receipts.delivered(status(Role.FOLLOWER))).isEqualTo(12);
    }
}
