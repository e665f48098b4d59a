package io.quorate.internal.state;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.data.OriginNumber;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Decides which commands are new and come from members. This is the framework's part of the replicated state. Only
 * decided entries change it, so it is equal on every replica at the same index. Runs on the applier's lane.
 */
final class Origins {
    /**
     * The number of rows that are kept for removed members. All replicas must use the same number: another one needs
     * another snapshot format.
     */
    static final int MAX_DEPARTED = 128;

    private final Map<NodeId, Place> members = new HashMap<>();
    /** The rows of removed members, in the order of their removal. */
    private final List<DepartedOrigin> departed = new ArrayList<>();

    private Optional<Configuration> inForce = Optional.empty();
    private boolean hasRows;

    /** A member and its last applied command. Changes in place, so that a command does not create an object. */
    private static final class Place {
        final Member member;
        /** The start that has proposed the command; -1 if there is no command. */
        long start;

        long sequence;

        Place(Member member, Optional<OriginRow> row) {
            this.member = member;
            this.start = row.map(OriginRow::start).orElse(-1L);
            this.sequence = row.map(OriginRow::sequence).orElse(0L);
        }

        Optional<OriginRow> row() {
            return start < 0 ? Optional.empty() : Optional.of(new OriginRow(start, sequence));
        }

        /** Moves to a later command. Returns false if the command is not later, because then it must not be applied. */
        boolean take(long ofStart, long next) {
            boolean isNew = ofStart > start || (ofStart == start && next > sequence);
            if (isNew) {
                start = ofStart;
                sequence = next;
            }
            return isNew;
        }
    }

    /** Continues from a snapshot. */
    void become(SnapshotHead head) {
        departed.clear();
        departed.addAll(head.departed());
        inForce = Optional.of(head.configuration());
        members.clear();
        for (Member member : head.configuration().members()) {
            Optional<OriginRow> row = Optional.ofNullable(head.rows().get(member.id()));
            members.put(member.id(), new Place(member, row));
        }
    }

    /** Returns the number of the epoch, or 0 before the first configuration is known. */
    long epoch() {
        return inForce.isPresent() ? inForce.get().epoch() : 0;
    }

    /** True if any origin has had a command. */
    boolean hasRows() {
        hasRows = hasRows || !departed.isEmpty() || members.values().stream().anyMatch(place -> place.start >= 0);
        return hasRows;
    }

    /** Returns the head of a snapshot with this mark and this digest of the log. */
    SnapshotHead head(Mark mark, long log, ApplyContext context, Failures failures, boolean hasEvents) {
        SortedMap<NodeId, OriginRow> rows = new TreeMap<>();
        members.forEach((node, place) -> place.row().ifPresent(row -> rows.put(node, row)));
        return new SnapshotHead(
                mark, log, context.time, context.version, inForce.orElseThrow(), rows, departed, failures, hasEvents);
    }

    /**
     * Enters another configuration. The row of a removed or newly formatted member is kept. If the same directory
     * returns, it continues from that row, because its earlier commands may still be in transit. A node with a new
     * incarnation begins without a row.
     */
    void configure(Configuration next) {
        inForce = Optional.of(next);
        for (Place place : new TreeMap<>(members).values()) {
            if (!next.contains(place.member.id(), place.member.incarnation())) {
                depart(place);
            }
        }
        for (Member member : next.members()) {
            members.computeIfAbsent(member.id(), node -> new Place(member, comeBack(member)));
        }
        int tooMany = Math.max(0, departed.size() - MAX_DEPARTED);
        departed.subList(0, tooMany).clear();
    }

    private void depart(Place place) {
        Member member = members.remove(place.member.id()).member;
        place.row().ifPresent(row -> departed.add(new DepartedOrigin(member.id(), member.incarnation(), row)));
    }

    private Optional<OriginRow> comeBack(Member member) {
        Optional<DepartedOrigin> known =
                departed.stream().filter(one -> one.is(member)).findFirst();
        known.ifPresent(departed::remove);
        return known.map(DepartedOrigin::row);
    }

    /**
     * True if the command must be applied: its origin is a member with the same incarnation, and the command is above
     * the origin's row. Moves the row to it.
     */
    boolean take(Origin origin, long sequence) {
        Place place = members.get(origin.node());
        return place != null
                && OriginNumber.directory(place.member.incarnation()) == OriginNumber.directory(origin.start())
                && place.take(origin.start(), sequence);
    }

    /** True if the node is a member with this incarnation. */
    boolean isMember(NodeId node, UUID incarnation) {
        Place place = members.get(node);
        return place != null && place.member.incarnation().equals(incarnation);
    }

    /**
     * Returns the last applied command of a directory, also if it is no longer a member. Empty if there is none, or if
     * its row is no longer kept.
     */
    Optional<OriginRow> row(NodeId node, UUID incarnation) {
        return isMember(node, incarnation)
                ? members.get(node).row()
                : departed.stream()
                        .filter(one ->
                                one.node().equals(node) && one.incarnation().equals(incarnation))
                        .map(DepartedOrigin::row)
                        .findFirst();
    }
}
