package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Ballot;
import io.quorate.spi.Protocol;
import io.quorate.spi.Status;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WaitingFollowersTest {
    private static final NodeId WRITER = NodeId.of("n2");
    private static final NodeId READER = NodeId.of("n3");

    private final List<NodeId> awaiting = new ArrayList<>();
    private long last = 5;
    private long decided = 4;

    private final WaitingFollowers followers = new WaitingFollowers((Protocol) Proxy.newProxyInstance(
            Protocol.class.getClassLoader(), new Class<?>[] {Protocol.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("awaitedBy")) {
                    awaiting.add((NodeId) arguments[0]);
                }
                return new Status(
                        Role.LEADER, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, null, last, last, decided);
            }));

    /** Decides the log and appends a verdict. Returns the followers that await it. */
    private List<NodeId> nextVerdict() {
        decided = last++;
        awaiting.clear();
        followers.appended();
        return awaiting;
    }

    @Test
    void aReaderAwaitsTheNextVerdictTogetherWithAWriter() {
        followers.add(WRITER);
        followers.reads(READER);
        assertThat(awaiting).containsExactly(WRITER);
        assertThat(nextVerdict()).containsExactly(WRITER, READER);

        followers.add(WRITER);
        assertThat(nextVerdict()).containsExactly(WRITER);
    }

    /** An awaited entry raises the index of all reads, which then wait for its sync. */
    @Test
    void aReaderAloneAwaitsNoVerdict() {
        followers.reads(READER);
        assertThat(nextVerdict()).isEmpty();

        followers.add(WRITER);
        nextVerdict();
        followers.reads(READER);
        assertThat(nextVerdict()).isEmpty();
    }
}
