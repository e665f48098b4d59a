package io.quorate.system.sim.overload;

import io.quorate.api.NodeId;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolSetup;
import io.quorate.testkit.model.CoreWatch;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;

/** Records the nodes that were asked to lead, which tells a leadership transfer from an election after a timeout. */
final class Transfers implements CoreWatch {
    private final Set<NodeId> asked = new HashSet<>();

    @Override
    public Protocol created(ProtocolSetup setup, Protocol core) {
        return (Protocol) Proxy.newProxyInstance(
                Protocol.class.getClassLoader(), new Class<?>[] {Protocol.class}, (self, method, values) -> {
                    if (method.getName().equals("transferLeadership")) {
                        asked.add((NodeId) values[0]);
                    }
                    try {
                        return method.invoke(core, values);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    boolean wasAsked(String node) {
        return asked.contains(NodeId.of(node));
    }
}
