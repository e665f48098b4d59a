package io.quorate.internal.epoch;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.Role;
import io.quorate.internal.Nodes;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.log.ConfigurationHistory;
import io.quorate.internal.log.LocalLog;
import io.quorate.internal.request.ClientRequests;
import io.quorate.internal.request.ClusterClock;
import io.quorate.internal.request.LeaderClock;
import io.quorate.spi.Ballot;
import io.quorate.spi.Hello;
import io.quorate.spi.Protocol;
import io.quorate.spi.Status;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Creates epochs for the tests of parts that only look at one. */
public final class Epochs {
    private Epochs() {}

    /** Returns the epoch of n1, which follows n2. The listener gets the name of each method that is called on the core. */
    public static EpochRun ofFollower(Consumer<String> calls) {
        Member self = Nodes.member("n1");
        Member leader = Nodes.member("n2");
        Configuration both = Configuration.genesis("toy", List.of(self, leader));
        Status status =
                new Status(Role.FOLLOWER, Optional.of(leader.id()), Ballot.BOTTOM, Ballot.BOTTOM, both, 0, 0, 0);
        return withStatus(Nodes.hello(self), status, calls);
    }

    /** Returns a first epoch whose core always has the same status. */
    public static EpochRun withStatus(Hello me, Status status) {
        return withStatus(me, status, call -> {});
    }

    private static EpochRun withStatus(Hello me, Status status, Consumer<String> calls) {
        Protocol core = (Protocol) Proxy.newProxyInstance(
                Protocol.class.getClassLoader(), new Class<?>[] {Protocol.class}, (proxy, method, arguments) -> {
                    calls.accept(method.getName());
                    return status;
                });
        ConfigurationHistory history = new ConfigurationHistory(0, status.configuration(), new TreeMap<>());
        ReadyExecutor executor = new ReadyExecutor(
                core, new Epoch(0, status.configuration()), 0, new LocalLog(null, history, null), null);
        ClientRequests<?> requests = new ClientRequests<>(
                null,
                null,
                null,
                null,
                null,
                new ClusterClock(me.node(), ClusterClock.Source.SYSTEM),
                new LeaderClock().order());
        return new EpochRun(me, new EpochRun.Core(null, core, 0, 1), executor, requests);
    }
}
