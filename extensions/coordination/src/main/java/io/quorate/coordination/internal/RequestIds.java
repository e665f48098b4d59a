package io.quorate.coordination.internal;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates the identities of requests for locks. They also name the process, because the replicated state must stay equal
 * to that of released nodes and so has no other place for it. Thread-safe.
 *
 * <pre>
 * upper half   32 bits IPv4 address, or 0     32 random bits
 * lower half   0   1   22 bits process id, or 0     40 bits counter, from a random start
 * </pre>
 *
 * <p>The bits {@code 0 1} also promise that the holder renews at least every {@link #MAX_SILENT_MILLIS}. Stored
 * requests from before release 0.3.0 have {@code 0 0} there, and the locks of ShedLock begin with {@code 1}.
 */
public final class RequestIds {
    /** A holder renews at least so often, however long its lease is. An operator can then tell that it is alive. */
    public static final long MAX_SILENT_MILLIS = 10_000;

    private static final int COUNTER_BITS = 40;
    private static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;
    private static final long PROCESS_MASK = (1L << 22) - 1;
    private static final int MARK_SHIFT = 62;

    private final long upper;
    private final long lower;
    private final AtomicLong counter;

    RequestIds(int address, long process, int random, long start) {
        this.upper = (long) address << Integer.SIZE | Integer.toUnsignedLong(random);
        this.lower = 1L << MARK_SHIFT | (process <= PROCESS_MASK ? process : 0) << COUNTER_BITS;
        this.counter = new AtomicLong(start);
    }

    /** Returns new identities that name this process. Asks no name server. */
    public static RequestIds ofThisProcess() {
        SecureRandom random = new SecureRandom();
        return new RequestIds(
                ThisMachine.ADDRESS,
                ProcessHandle.current().pid(),
                random.nextInt(),
                random.nextLong(COUNTER_MASK / 2));
    }

    /** Returns identities that name no process and are equal in each run, for a test with a number for each client. */
    public static RequestIds repeatable(long client) {
        return new RequestIds(0, 0, Long.hashCode(client), client << 24);
    }

    /** Returns an identity that no other request in the cluster has. Later ones compare as greater. */
    public UUID next() {
        return new UUID(upper, lower | (counter.incrementAndGet() & COUNTER_MASK));
    }

    static boolean renewsOften(UUID request) {
        return request.getLeastSignificantBits() >>> MARK_SHIFT == 1;
    }

    static Optional<String> address(UUID request) {
        long address = request.getMostSignificantBits() >>> Integer.SIZE;
        return renewsOften(request) && address != 0
                ? Optional.of(IntStream.of(24, 16, 8, 0)
                        .mapToObj(shift -> Long.toString((address >> shift) & 0xFF))
                        .collect(Collectors.joining(".")))
                : Optional.empty();
    }

    static OptionalLong process(UUID request) {
        long process = (request.getLeastSignificantBits() >>> COUNTER_BITS) & PROCESS_MASK;
        return renewsOften(request) && process != 0 ? OptionalLong.of(process) : OptionalLong.empty();
    }

    /** Searches the interfaces once, because that can be slow. */
    private static final class ThisMachine {
        static final int ADDRESS = findAddress();

        /** Prefers early interfaces, because bridges for containers and tunnels are created later. */
        private static int findAddress() {
            try {
                return NetworkInterface.networkInterfaces()
                        .filter(ThisMachine::isUp)
                        .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(one -> one instanceof Inet4Address && !one.isLoopbackAddress())
                        .sorted(Comparator.comparing(InetAddress::isLinkLocalAddress))
                        .findFirst()
                        .map(one -> ByteBuffer.wrap(one.getAddress()).getInt())
                        .orElse(0);
            } catch (SocketException e) {
                return 0;
            }
        }

        private static boolean isUp(NetworkInterface one) {
            try {
                return one.isUp();
            } catch (SocketException e) {
                return false;
            }
        }
    }
}
