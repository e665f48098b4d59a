package io.quorate.internal;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import java.util.List;
import java.util.UUID;

/** Members and their introductions, for tests. */
public final class Nodes {
    private Nodes() {}

    public static Member member(String name) {
        return member(name, 1);
    }

    public static Member member(String name, long incarnation) {
        return new Member(NodeId.of(name), new UUID(incarnation, name.hashCode()), name + ":7400");
    }

    public static Hello hello(Member member, String... protocols) {
        return new Hello(
                "c",
                member.id(),
                member.incarnation(),
                new Hello.Start(1, 1, 1),
                member.address(),
                protocols.length == 0 ? List.of("omnipaxos", "raft") : List.of(protocols));
    }
}
