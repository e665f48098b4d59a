package io.quorate.spi;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The introduction of a node at the beginning of a connection.
 *
 * @param cluster the name of its cluster; connections between different clusters are refused
 * @param node its name
 * @param incarnation the random number that was created with its directory
 * @param start the present start of that directory
 * @param address the address on which it listens, {@code host:port}
 * @param protocols the protocols that it can run, sorted
 */
public record Hello(
        String cluster, NodeId node, UUID incarnation, Start start, String address, List<String> protocols) {
    /**
     * One start of a directory, with the history of the writes that the directory held. The histories of two copies of
     * a directory differ after the first write to one of them.
     *
     * @param number the count of starts of the directory, this start included
     * @param writes the count of writes that the directory held when it was started
     * @param writers the newest starts that wrote to the directory, oldest first; the last one is this start
     */
    public record Start(long number, long writes, List<Writer> writers) {
        /** The maximum number of starts in the history. */
        public static final int MAX_WRITERS = 16;

        /**
         * A start that wrote to the directory.
         *
         * @param id a random number that differs between starts with the same number on copies of the directory
         * @param first the number of its first write
         */
        public record Writer(long id, long first) {}

        /** Copies the list. */
        public Start {
            writers = List.copyOf(writers);
            if (writers.isEmpty() || writers.size() > MAX_WRITERS) {
                throw new IllegalArgumentException(
                        writers.size() + " writers; there must be 1 to " + MAX_WRITERS + ", the last one is the start");
            }
        }

        /**
         * Creates a start without earlier writers.
         *
         * @param number the count of starts of the directory
         * @param id a random number
         * @param writes the count of writes that the directory holds
         */
        public Start(long number, long id, long writes) {
            this(number, writes, List.of(new Writer(id, writes + 1)));
        }

        /**
         * Returns the next start of the directory.
         *
         * @param id a random number
         * @param held the count of writes that the directory holds now
         * @return the start
         */
        public Start next(long id, long held) {
            List<Writer> next = new ArrayList<>(writers);
            next.removeIf(writer -> writer.first > held);
            next.add(new Writer(id, held + 1));
            return new Start(number + 1, held, next.subList(Math.max(0, next.size() - MAX_WRITERS), next.size()));
        }

        /**
         * Returns the random number that identifies this start.
         *
         * @return the id of the last writer
         */
        public long id() {
            return writers.get(writers.size() - 1).id;
        }

        /**
         * Finds the start that made a write.
         *
         * @param write the number of the write
         * @return its random number; empty if the write is older than all remembered starts
         */
        public OptionalLong writer(long write) {
            for (int i = writers.size() - 1; i >= 0; i--) {
                if (writers.get(i).first <= write) {
                    return OptionalLong.of(writers.get(i).id());
                }
            }
            return OptionalLong.empty();
        }
    }

    /**
     * Tells if another introduction comes from the same process.
     *
     * @param other another introduction
     * @return true if the directory and the start are the same
     */
    public boolean isSameStart(Hello other) {
        return isSameDirectory(other) && start.id() == other.start.id();
    }

    /**
     * Tells if another introduction comes from the same directory or from a copy of it.
     *
     * @param other another introduction
     * @return true if the names and the incarnations are the same
     */
    public boolean isSameDirectory(Hello other) {
        return node.equals(other.node) && incarnation.equals(other.incarnation);
    }

    /** Rejects nulls and copies the list. */
    public Hello {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(incarnation, "incarnation");
        Objects.requireNonNull(start, "start");
        Objects.requireNonNull(address, "address");
        protocols = List.copyOf(protocols);
    }
}
