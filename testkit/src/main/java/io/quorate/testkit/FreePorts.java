package io.quorate.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Free ports of this machine for nodes that a test starts.
 *
 * <p>A port that the system chooses can be taken again before the node listens: the system gives the same ports to
 * outgoing connections. So these ports lie below that range. Tests in another process could take it, too. So each process
 * takes its ports from blocks of its own, and reserves a block by binding its first port for UDP.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    private static final int END = 32_768;
    private static final int BLOCK = 512;
    /** The first ports of the blocks that this process has not used. */
    private static final List<Integer> UNUSED = shuffledBlocks();
    /** Never closed, so the blocks stay reserved until the process ends. */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private static int next;
    private static int endOfBlock;

    private FreePorts() {}

    /**
     * Returns a free port. This process never gets it a second time, because its new owner may not listen yet.
     *
     * @return the port, on the loopback address
     */
    public static synchronized int next() {
        while (next < endOfBlock || !UNUSED.isEmpty()) {
            if (next == endOfBlock) {
                next = takeBlock();
                endOfBlock = Math.min(next + BLOCK, END);
            }
            int port = next++;
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port from " + FIRST + " to " + (END - 1) + " is free");
    }

    /**
     * Returns a free address.
     *
     * @return the loopback address with a free port, as in {@code 127.0.0.1:12345}
     */
    public static String address() {
        return InetAddress.getLoopbackAddress().getHostAddress() + ":" + next();
    }

    private static List<Integer> shuffledBlocks() {
        List<Integer> blocks = new ArrayList<>();
        for (int first = FIRST; first < END; first += BLOCK) {
            blocks.add(first);
        }
        Collections.shuffle(blocks);
        return blocks;
    }

    /** Returns the first port of a block. Shares a block with another process only if none can be reserved. */
    private static int takeBlock() {
        for (int i = 0; i < UNUSED.size(); i++) {
            if (reserve(UNUSED.get(i))) {
                return UNUSED.remove(i);
            }
        }
        return UNUSED.remove(0);
    }

    private static boolean reserve(int block) {
        try {
            RESERVATIONS.add(new DatagramSocket(block, InetAddress.getLoopbackAddress()));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException used) {
            return false;
        }
    }
}
