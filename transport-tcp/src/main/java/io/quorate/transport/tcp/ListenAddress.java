package io.quorate.transport.tcp;

import io.quorate.spi.support.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.OptionalInt;

/** Resolves the listening address, and explains to the operator why a node cannot listen there. */
final class ListenAddress {
    private ListenAddress() {}

    /** Resolves the listening address. May block. */
    static InetSocketAddress place(String address) throws IOException {
        HostPort place;
        try {
            place = HostPort.ofNode(address);
        } catch (IllegalArgumentException e) {
            throw unusable("cannot listen: " + e.getMessage(), e);
        }
        InetSocketAddress found = new InetSocketAddress(place.host(), place.port());
        if (found.isUnresolved()) {
            throw new BindException(
                    "cannot listen at " + place + ": the name '" + place.host() + "' cannot be looked up");
        }
        return found;
    }

    /** Returns the number of a node's group. The setting {@code bind} may repeat it. */
    static OptionalInt group(String address, Optional<String> bind) throws BindException {
        OptionalInt own = HostPort.group(address);
        if (bind.map(HostPort::group).filter(OptionalInt::isPresent).orElse(own).equals(own)) {
            return own;
        }
        throw new BindException("cannot listen at " + bind.get() + ": the address of this node, " + address
                + ", decides the number of its group; remove the number from transport-tcp.bind");
    }

    static IOException failure(InetSocketAddress place, Throwable cause) {
        return unusable(
                "cannot listen at " + place.getAddress().getHostAddress() + ":" + place.getPort() + ": "
                        + why(place, cause),
                cause);
    }

    private static BindException unusable(String message, Throwable cause) {
        BindException failure = new BindException(message);
        failure.initCause(cause);
        return failure;
    }

    private static String why(InetSocketAddress place, Throwable cause) {
        if (!isLocal(place)) {
            return "no network interface of this machine has this address; set transport-tcp.bind if other nodes reach"
                    + " this node at an address that its machine does not have";
        }
        String reason = SocketError.reason(cause);
        return reason.contains("in use") ? "the port is in use, perhaps by another process of this node" : reason;
    }

    private static boolean isLocal(InetSocketAddress place) {
        try {
            return place.getAddress().isAnyLocalAddress()
                    || place.getAddress().isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(place.getAddress()) != null;
        } catch (SocketException e) {
            return true;
        }
    }
}
