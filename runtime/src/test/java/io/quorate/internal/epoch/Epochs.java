package io.quorate.internal.epoch;

import io.quorate.internal.data.Epoch;
import io.quorate.internal.log.LocalLog;
import io.quorate.internal.request.ClientRequests;
import io.quorate.internal.request.ClusterClock;
import io.quorate.spi.Hello;
import io.quorate.spi.Protocol;
import io.quorate.spi.Status;
import java.lang.reflect.Proxy;

/** Creates epochs for the tests of parts that only look at one. */
public final class Epochs {
    private Epochs() {}

    /** Returns a first epoch whose core always has the same status. */
    public static EpochRun withStatus(Hello me, Status status) {
        Protocol core = (Protocol) Proxy.newProxyInstance(
                Protocol.class.getClassLoader(), new Class<?>[] {Protocol.class}, (proxy, method, arguments) -> status);
        ReadyExecutor executor =
                new ReadyExecutor(core, new Epoch(0, status.configuration()), 0, new LocalLog(null, null, null), null);
        ClientRequests<?> requests =
                new ClientRequests<>(null, null, null, null, new ClusterClock(me.node(), ClusterClock.Source.SYSTEM));
        return new EpochRun(me, new EpochRun.Core(null, core, 0, 1), executor, requests);
    }
}
