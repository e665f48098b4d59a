package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.data.ClusterTime;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.LeaderTime;
import io.quorate.internal.data.LogTime;
import io.quorate.spi.Ballot;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SnapshotHeadTest {
    private final SnapshotHead head = new SnapshotHead(
            new Mark(7, 3),
            99,
            new LogTime(
                    new ClusterTime(1_000, 2_000),
                    new LeaderTime(new LeaderRound(1, Ballot.of(2, 0, NodeId.of("n1"))), 900)),
            4,
            Configuration.genesis("toy", List.of(new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1"))),
            new TreeMap<>(Map.of(NodeId.of("n1"), new OriginRow(1, 5), NodeId.of("n2"), new OriginRow(2, 9))),
            List.of(
                    new DepartedOrigin(NodeId.of("n3"), new UUID(1, 2), new OriginRow(3, 4)),
                    new DepartedOrigin(NodeId.of("n1"), new UUID(0, 9), new OriginRow(5, 6))));

    private byte[] bytes() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        head.write(out);
        out.write(42);
        return out.toByteArray();
    }

    @Test
    void isReadAsItWasWrittenAndNotAByteMore() throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes());
        assertThat(SnapshotHead.read(in)).isEqualTo(head);
        assertThat(in.read()).isEqualTo(42);
    }

    @Test
    void anotherMarkIsRefused() throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes());
        assertThatThrownBy(() -> SnapshotHead.read(in, new Mark(8, 3))).isInstanceOf(MalformedException.class);
    }

    @Test
    void anotherFormatIsRefusedWithASentence() throws IOException {
        byte[] older = bytes();
        older[4] = 2;
        assertThatThrownBy(() -> SnapshotHead.read(new ByteArrayInputStream(older)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("of format 2")
                .hasMessageContaining("this release reads format 6 to 10 only")
                .hasMessageContaining("the release that wrote it");
    }

    @Test
    void moreOfTheDepartedThanAreEverRememberedAreRefused() throws IOException {
        DepartedOrigin one = head.departed().get(0);
        SnapshotHead many = new SnapshotHead(
                head.mark(),
                head.log(),
                head.time(),
                head.version(),
                head.configuration(),
                head.rows(),
                Collections.nCopies(Origins.MAX_DEPARTED + 1, one));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        many.write(out);
        assertThatThrownBy(() -> SnapshotHead.read(new ByteArrayInputStream(out.toByteArray())))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("limit of " + Origins.MAX_DEPARTED);
    }

    @Test
    void whateverIsThereInsteadIsRefusedWithoutHarm() throws IOException {
        byte[] right = bytes();
        for (int at = 0; at < right.length - 1; at++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] wrong = right.clone();
                wrong[at] ^= (byte) (1 << bit);
                try {
                    assertThat(SnapshotHead.read(new ByteArrayInputStream(wrong)))
                            .isNotEqualTo(head);
                } catch (MalformedException | IOException e) {
                    assertThat(e).isNotNull();
                }
            }
            byte[] cut = Arrays.copyOf(right, at);
            assertThatThrownBy(() -> SnapshotHead.read(new ByteArrayInputStream(cut)))
                    .isInstanceOfAny(MalformedException.class, IOException.class);
        }
    }
}
