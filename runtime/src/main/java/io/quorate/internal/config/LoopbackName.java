package io.quorate.internal.config;

import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.spi.support.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a node that would listen on the loopback interface although its peers run on other machines. Debian and Ubuntu cause this,
 * because they map a machine's own name to 127.0.1.1.
 */
final class LoopbackName {
    private LoopbackName() {}

    /**
     * Looks up the listening address, and the names of its peers only if the first is a loopback address. May block.
     *
     * @param listening the address at which the node listens
     * @param bind the key of the transport's setting for another listening address
     * @return the problem and its remedy
     */
    static Optional<String> problem(ReplicaSettings node, String listening, String bind) {
        HostPort own = HostPort.ofNode(listening);
        Stream<String> peers =
                Stream.concat(node.initialCluster().members().values().stream(), node.membership().join().stream());
        return Optional.of(listening)
                .filter(address -> !ProductionRisks.isLoopback(address))
                .flatMap(LoopbackName::lookUp)
                .filter(InetAddress::isLoopbackAddress)
                .filter(found -> peers.anyMatch(LoopbackName::isOnAnotherMachine))
                .map(found -> "no other machine can reach " + node.node() + ", because " + own.host()
                        + " resolves to the loopback address " + found.getHostAddress()
                        + " on its machine. Correct /etc/hosts there, or set " + bind
                        + " to the machine's network address and port " + own.port() + ". Then restart " + node.node());
    }

    private static Optional<InetAddress> lookUp(String address) {
        return Optional.ofNullable(
                new InetSocketAddress(HostPort.ofNode(address).host(), 0).getAddress());
    }

    private static boolean isOnAnotherMachine(String address) {
        return lookUp(address).filter(found -> !isLocal(found)).isPresent();
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return true; // Without evidence, there is no warning.
        }
    }
}
