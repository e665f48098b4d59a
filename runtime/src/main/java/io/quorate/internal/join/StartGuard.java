package io.quorate.internal.join;

import io.quorate.api.NodeId;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.data.KnownStart;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeMessage.Refused;
import io.quorate.spi.Hello;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which start of each other directory counts: at most one at a time. Owned by the loop.
 *
 * <p>A new start is a <i>claim</i>, and its frames are lost until it is judged. For that, this node probes the address of
 * the start that counts, or of the member if no start has written yet. Of the rows for a state, the first that fits applies:
 *
 * <pre>
 * state    | event                                                        | next state
 * ---------+--------------------------------------------------------------+------------------------------
 * unknown  | it is heard; its directory has no start and no known address | counts
 *          | it is heard                                                  | claim
 * claim    | it has been silent for SILENCE_TICKS                         | unknown
 *          | the address to probe has changed                             | claim, and is probed again
 *          | another start of the directory answers the probe, and        |
 *          |   the directory waits to join, and the claim began earlier   | counts
 *          |   this node takes part, and that start counts, is heard,     |
 *          |     and is not doubtful (Directory.isDoubtful)               | refused as a copy
 *          |   otherwise                                                  | claim, and is probed again
 *          | it lacks reported writes                                     | refused as outdated
 *          | it answers the probe itself: an ordinary restart             | counts
 *          | no start has answered for TIMEOUT_TICKS: a move             | counts
 *          | otherwise                                                    | claim, and is probed again
 * counts   | a claim for its directory is accepted                        | unknown
 *          | the directory is new, and joins with another address         | unknown
 * refused  | the start that counts has been silent for MEMORY_TICKS       | unknown, unless it lacks writes
 *          | it is heard                                                  | refused, and is told again
 * </pre>
 *
 * <p>A claim that lacks writes is also refused after {@link #OLDER_TICKS}, whatever the probe answers. The memory of
 * refusals keeps a copy from replacing an original that restarts.
 */
final class StartGuard {
    /** The time without an answer after which a directory counts as moved. */
    static final int TIMEOUT_TICKS = Ticks.ofMillis(3_000);

    /**
     * A start without messages for this time has ended. A node that waits for its admission sends ten messages a
     * second.
     */
    private static final int SILENCE_TICKS = Ticks.ofMillis(1_000);

    /** A refused start is judged again when the start that counts has been silent for this time. */
    static final int MEMORY_TICKS = Ticks.ofMillis(60_000);

    /**
     * A start that lacks writes is refused after this time, even if the earlier address has not answered. An address
     * that drops packets answers a probe later than the started node waits.
     */
    static final int OLDER_TICKS = Ticks.ofMillis(1_000);

    private static final int RETRY_TICKS = Ticks.ofMillis(250);
    /** The number of directories at which this node forgets those that were never members. */
    private static final int MAX_DIRECTORIES = 256;
    /** The number of removed members that this node remembers. */
    static final int MAX_REMOVED = 64;

    private static final int MAX_CLAIMS = 4;
    private static final int MAX_REFUSED = 64;

    private static final GuardedLogger LOG = new GuardedLogger(StartGuard.class);

    /** A start that waits for its judgement. */
    private static final class Claim {
        final Hello start;
        final long since;
        /** The last time at which another start answered at the earlier address. */
        long answeredUntil;

        long askAt;
        /** The time of the last frame of this start. */
        long heard;
        /** The number of writes that this start has reported. */
        long writes;

        boolean isReported;

        Claim(Hello start, long now) {
            this.start = start;
            this.since = now;
            this.answeredUntil = now;
            this.askAt = now;
            this.heard = now;
            this.writes = start.start().writes();
        }

        long id() {
            return start.start().id();
        }
    }

    /** The known starts of one directory. */
    private static final class Directory {
        /** The start that counts; null before the first one. */
        KnownStart counting;
        /** The time of the last frame of the start that counts. */
        long heard = -1L - SILENCE_TICKS;
        /** The time of its last {@code Entering}. It sends ten per second until it takes part. */
        long entering = -1L - SILENCE_TICKS;

        /** True if this directory is or was a member. */
        boolean isKnown;
        /** True if its start began to count before this node knew an address for it. */
        boolean isProvisional;

        final Map<Long, Claim> claims = new TreeMap<>();
        /** Refusals by start, the oldest first. */
        final Map<Long, Refused> refused = new LinkedHashMap<>();

        boolean isCounting(Hello start) {
            return counting != null && counting.start() == start.start().id();
        }

        /** Sets the start that counts, with the number of writes that it has reported. */
        void hold(Hello start, long writes) {
            long writer = start.start().writer(writes).orElse(0);
            counting = new KnownStart(
                    start.node(), start.incarnation(), start.start().id(), start.address(), writes, writer);
        }

        /** Notes the address with which the directory has become a member. A new start elsewhere must be judged. */
        void named(String address) {
            isProvisional = false;
            if (writes() == 0 && !counting.address().equals(address)) {
                counting = null;
            }
        }

        long writes() {
            return counting == null ? 0 : counting.writes();
        }

        /** True if the claiming directory lacks a write that the start that counts has reported. */
        boolean isMissing(Claim claim) {
            OptionalLong writer = claim.start.start().writer(writes());
            return claim.writes < writes() || (writer.isPresent() && writer.getAsLong() != counting.writer());
        }

        /**
         * True if the start that counts may run on an outdated directory: it waits for its admission, and the claiming
         * directory holds all its writes and more.
         */
        boolean isDoubtful(Claim claim) {
            return heard - entering <= SILENCE_TICKS && claim.writes > writes() && !isMissing(claim);
        }

        void refuse(Refused refusal) {
            refused.put(refusal.start(), refusal);
            if (refused.size() > MAX_REFUSED) {
                refused.remove(refused.keySet().iterator().next());
            }
        }
    }

    private final KnownMembers members;
    private final Outbox outbox;
    private final Function<String, CompletionStage<Hello>> probes;
    private final Consumer<Hello> accepted;
    /** All directories, in the order in which this node has met them. */
    private final Map<DirectoryId, Directory> directories = new LinkedHashMap<>();
    /** The starts that {@link #unsaved} has returned last. */
    private List<KnownStart> saved;

    /** True while this node waits until it may take part. Then it does not refuse copies yet. */
    private boolean isWaiting;

    private long now;

    /**
     * Creates a guard with the starts that this node knew before its restart.
     *
     * @param known the result of {@link #unsaved}, read from disk
     * @param members the members that this node knows
     * @param outbox sends the refusals
     * @param probes asks which node listens at an address; completes on the loop
     * @param accepted is told when another start than before counts
     */
    StartGuard(
            List<KnownStart> known,
            KnownMembers members,
            Outbox outbox,
            Function<String, CompletionStage<Hello>> probes,
            Consumer<Hello> accepted) {
        this.members = members;
        this.outbox = outbox;
        this.probes = probes;
        this.accepted = accepted;
        this.saved = known;
        for (KnownStart start : known) {
            Directory directory = new Directory();
            directory.counting = start;
            directory.isKnown = true;
            directories.put(new DirectoryId(start.node(), start.incarnation()), directory);
        }
    }

    /**
     * Notes a connection to a node. Begins to judge a new start.
     *
     * @param peer the introduction of the node
     * @return true if this start is the one that counts
     */
    public boolean connected(Hello peer) {
        return counts(directory(peer), peer, peer.start().writes());
    }

    /**
     * Notes a frame of a start. Unlike a connection, a frame shows that the start takes part. Until a new start is
     * judged, its frames are lost.
     *
     * @param from the introduction of the sender
     * @param writes the number of writes in the frame
     * @return true if this start is the one that counts
     */
    public boolean heard(Hello from, long writes) {
        Directory directory = directory(from);
        boolean counts = counts(directory, from, writes);
        directory.heard = counts ? now : directory.heard;
        return counts;
    }

    /** Notes that the start that counts waits for its admission. {@link #heard} ignores the frames of other starts. */
    void entering(Hello from) {
        directory(from).entering = now;
    }

    /**
     * Notes if this node waits until it may take part. In a minority, both processes of a moved directory may wait, too.
     * This node may not know which of them has the newest state.
     */
    void waits(boolean waits) {
        isWaiting = waits;
    }

    /** Returns the directories whose present starts have sent a frame recently. */
    public Set<DirectoryId> speaking() {
        return directories.entrySet().stream()
                .filter(known -> now - known.getValue().heard <= SILENCE_TICKS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Directory directory(Hello from) {
        DirectoryId id = DirectoryId.of(from);
        if (directories.size() >= MAX_DIRECTORIES && !directories.containsKey(id)) {
            // Any program can invent directories. A forgotten one is judged again like a new one.
            directories.entrySet().removeIf(one -> !one.getValue().isKnown && !members.contains(one.getKey()));
        }
        return directories.computeIfAbsent(id, key -> new Directory());
    }

    private boolean counts(Directory directory, Hello from, long writes) {
        if (directory.isProvisional) {
            members.address(from).ifPresent(directory::named);
        }
        if (directory.isCounting(from) || isFirst(directory, from)) {
            if (writes > directory.writes()) {
                directory.hold(from, writes);
            }
            return true;
        }
        if (now - directory.heard > MEMORY_TICKS) {
            directory.refused.values().removeIf(refusal -> !refusal.older());
        }
        Refused refusal = directory.refused.get(from.start().id());
        if (refusal != null) {
            outbox.reply(from, refusal);
        } else {
            claim(directory, from, writes);
        }
        return false;
    }

    /** Accepts a directory without judgement if no address is known and no other start has used it. */
    private boolean isFirst(Directory directory, Hello from) {
        boolean first = directory.counting == null && members.address(from).isEmpty();
        if (first) {
            accept(directory, new Claim(from, now));
            directory.isProvisional = true;
        }
        return first;
    }

    private void claim(Directory directory, Hello from, long writes) {
        Claim claim = directory.claims.get(from.start().id());
        if (claim == null && directory.claims.size() < MAX_CLAIMS) {
            claim = new Claim(from, now);
            directory.claims.put(from.start().id(), claim);
        }
        if (claim != null) {
            claim.heard = now;
            claim.writes = Math.max(claim.writes, writes);
            if (claim.askAt <= now) {
                ask(directory, claim);
            }
        }
    }

    private void ask(Directory directory, Claim claim) {
        claim.askAt = Long.MAX_VALUE;
        String place = place(directory, claim.start);
        probes.apply(place)
                .whenComplete((there, failure) -> answered(directory, claim, place, Optional.ofNullable(there)));
    }

    /**
     * Returns the address of the start that counts. As long as a directory is new, the start at the address that the
     * operator has named counts, even if a copy was heard first.
     */
    private String place(Directory directory, Hello claiming) {
        Optional<String> known = Optional.ofNullable(directory.counting).map(KnownStart::address);
        Optional<String> named = members.address(claiming);
        return (directory.writes() == 0 ? named.or(() -> known) : known).orElse(claiming.address());
    }

    private void answered(Directory directory, Claim claim, String place, Optional<Hello> there) {
        if (directory.claims.get(claim.id()) != claim) {
            return;
        }
        Optional<Hello> same = there.filter(claim.start::isSameDirectory);
        boolean itself = same.filter(claim.start::isSameStart).isPresent();
        if (now - claim.heard > SILENCE_TICKS) {
            // The start has ended, so it must not replace another one.
            directory.claims.remove(claim.id());
        } else if (!place.equals(place(directory, claim.start))) {
            // Another address counts since the question, for example because the operator has added the node.
            claim.answeredUntil = now;
            claim.askAt = now;
        } else if (same.isPresent() && !itself) {
            compare(directory, claim, same.get());
        } else if (directory.isMissing(claim)) {
            refuse(directory, claim, olderThan(directory, claim));
        } else if (itself) {
            accept(directory, claim);
        } else if (now - claim.answeredUntil >= TIMEOUT_TICKS) {
            warnOfMove(directory, claim.start);
            accept(directory, claim);
        } else {
            claim.askAt = now + RETRY_TICKS;
        }
    }

    /**
     * Compares two processes with the same directory. The start that counts stays if it takes part. If its disk hangs
     * or it has halted, it only listens. The new start must have sent another message: the last frames of an ended
     * start have no effect. While a new directory waits to join a cluster, its first start counts.
     *
     * <p>If this node has missed a move, the start that counts may be the old process. So while that start waits for its
     * admission, a directory with newer writes is not refused. The members that know of the move refuse the old process.
     */
    private void compare(Directory directory, Claim claim, Hello former) {
        boolean isNew = directory.writes() == 0 && members.address(former).isEmpty();
        boolean speaks = claim.heard > claim.since;
        boolean stays = directory.isCounting(former) && directory.heard >= claim.since && !directory.isDoubtful(claim);
        if (speaks && isNew && claim.start.start().number() < former.start().number()) {
            accept(directory, claim);
        } else if (speaks && !isWaiting && stays) {
            refuse(directory, claim, copyOf(former, claim.start, directory.isMissing(claim)));
        } else {
            claim.answeredUntil = now;
            claim.askAt = now + RETRY_TICKS;
            warnOnce(claim, former);
        }
    }

    private static void warnOnce(Claim claim, Hello former) {
        if (!claim.isReported && claim.heard - claim.since >= TIMEOUT_TICKS) {
            claim.isReported = true;
            LOG.warn(
                    "{} does not count yet: {} answers at its address, but does not take part. End that process",
                    place(claim.start),
                    place(former));
        }
    }

    private static void warnOfMove(Directory directory, Hello start) {
        if (directory.counting != null && !directory.counting.address().equals(start.address())) {
            LOG.warn(
                    "{} has moved: {} did not answer for {} s and no longer counts; {} counts now",
                    start.node(),
                    directory.counting.address(),
                    TIMEOUT_TICKS * Ticks.MILLIS / 1000,
                    place(start));
        }
    }

    private void accept(Directory directory, Claim claim) {
        Hello start = claim.start;
        directory.claims.remove(claim.id());
        directory.hold(start, claim.writes);
        accepted.accept(start);
    }

    private void refuse(Directory directory, Claim claim, Refused refusal) {
        Hello start = claim.start;
        directory.claims.remove(claim.id());
        directory.refuse(refusal);
        LOG.warn("{} refuses {}: {}", members.self(), place(start), refusal.reason());
        outbox.reply(start, refusal);
        outbox.tell(start.node(), refusal);
    }

    private static String place(Hello start) {
        return "start " + start.start().number() + " of " + start.node() + " at " + start.address();
    }

    private Refused copyOf(Hello original, Hello copy, boolean isOlder) {
        String reason = "this directory of " + copy.node() + " is a copy: " + place(copy) + " uses it, and "
                + members.self() + " has asked " + place(original)
                + ", which takes part. The original continues; delete the copy";
        return new Refused(copy.start().id(), isOlder, reason);
    }

    private Refused olderThan(Directory directory, Claim claim) {
        NodeId node = claim.start.node();
        String reason = "this directory of " + node + " is outdated: it holds "
                + claim.writes + " writes, but " + node + " has reported " + directory.writes() + " to "
                + members.self()
                + (claim.writes < directory.writes() ? ". " : ", some of them different. ") + replace(node);
        return new Refused(claim.id(), true, reason);
    }

    private static String replace(NodeId node) {
        return "If " + node + " runs elsewhere, do not start it here. If its newest directory exists, use that one."
                + " Otherwise, replace the node, but only while the other members serve clients: move this directory"
                + " away, start the node again, and run on the machine of another member: "
                + AdminHint.at("HOST:PORT", "reconfigure --replace " + node);
    }

    /** Advances time by one tick. */
    public void tick() {
        now++;
        for (Directory directory : directories.values()) {
            if (!directory.claims.isEmpty()) {
                List.copyOf(directory.claims.values()).forEach(claim -> tick(directory, claim));
            }
        }
    }

    private void tick(Directory directory, Claim claim) {
        boolean speaks = now - claim.heard <= SILENCE_TICKS;
        if (speaks && directory.isMissing(claim) && now - claim.since >= OLDER_TICKS) {
            refuse(directory, claim, olderThan(directory, claim));
        } else if (claim.askAt <= now) {
            ask(directory, claim);
        }
    }

    /**
     * Returns what this node must still know about present and removed members after a restart. Usually, only the
     * numbers of their writes have changed. Without the start of a removed member, a copy of its directory could
     * replace it.
     *
     * @return the changed cells; empty if nothing has changed since the last call
     */
    public Map<Cell, byte[]> unsaved() {
        forgetOldest();
        List<KnownStart> known = directories.values().stream()
                .filter(directory -> directory.isKnown && directory.writes() > 0)
                .map(directory -> directory.counting)
                .toList();
        if (known.equals(saved)) {
            return Map.of();
        }
        Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
        cells.put(
                Cell.PEER_WRITES,
                IdentityFormat.encode(
                        known.stream().mapToLong(KnownStart::writes).toArray()));
        byte[] starts = IdentityFormat.encode(known);
        if (!Arrays.equals(starts, IdentityFormat.encode(saved))) {
            cells.put(Cell.PEERS, starts);
        }
        saved = known;
        return cells;
    }

    /**
     * Forgets the members that were removed first, if there are too many. Present members come last. So the removed ones
     * are in the order of their removal.
     */
    private void forgetOldest() {
        List<DirectoryId> removed = new ArrayList<>();
        Map<DirectoryId, Directory> present = new LinkedHashMap<>();
        directories.forEach((id, directory) -> {
            if (members.contains(id)) {
                directory.isKnown = true;
                present.put(id, directory);
            } else if (directory.isKnown) {
                removed.add(id);
            }
        });
        directories.keySet().removeAll(present.keySet());
        directories.putAll(present);
        removed.stream().limit(Math.max(0, removed.size() - MAX_REMOVED)).forEach(directories::remove);
    }
}
