package io.quorate.internal.database;

import io.quorate.api.NodeId;
import io.quorate.api.Store.Library;
import io.quorate.spi.logging.GuardedLogger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the library of this store with those of the other members. Two versions may compute different results, so the
 * health names a difference. When it has ended, the members compare their databases, so that none differs in silence. Owned by
 * the loop.
 */
final class LibraryWatch {
    private static final GuardedLogger LOG = new GuardedLogger(LibraryWatch.class);

    /** The members ask for the check one after the other, so that the first one spares the others theirs. */
    private static final int TURN_LOOKS = 4;

    private final NodeId self;
    private final Library own;
    private final Runnable check;
    private final Map<NodeId, String> others = new TreeMap<>();
    private boolean needsCheck;

    /** The time for which all members have had this library, and the last decided entry before it. */
    private long equalLooks;

    private long equalAfter;
    private String note = "";

    /** Creates the watch. {@code check} lets all members compare their databases. */
    LibraryWatch(NodeId self, Library own, Runnable check) {
        this.self = self;
        this.own = own;
        this.check = check;
        this.needsCheck = own.isNew();
        LOG.info("{} keeps its state with {}", self, own.name());
        own.defect().ifPresent(defect -> LOG.warn("{}: {}", self, defect));
        describe();
    }

    String name() {
        return own.name();
    }

    void heard(NodeId member, String library) {
        if (!library.equals(others.put(member, library))) {
            if (!library.equals(own.name())) {
                LOG.warn("{} has {}, but {} has {}", self, own.name(), member, library);
                needsCheck = true;
            }
            describe();
        }
    }

    /**
     * Decides if a check is due. Call this twice a second.
     *
     * @param members all members, with this one
     * @param decided the last decided entry
     * @param checked the last entry at which this replica has begun a check
     */
    void look(List<NodeId> members, long decided, long checked) {
        if (others.keySet().retainAll(members)) {
            describe();
        }
        boolean areEqual = members.stream()
                .allMatch(member -> member.equals(self) || own.name().equals(others.get(member)));
        equalAfter = equalLooks == 0 ? decided : equalAfter;
        equalLooks = areEqual && needsCheck ? equalLooks + 1 : 0;
        if (equalLooks > 0 && checked > equalAfter) {
            needsCheck = false;
        } else if (isOwnTurn(members)) {
            LOG.info("all members have {} now, so they compare their databases", own.name());
            check.run();
        }
    }

    /** The turns repeat after a pause, because a check may be dropped. */
    private boolean isOwnTurn(List<NodeId> members) {
        long round = TURN_LOOKS * (members.size() + 10L);
        return members.contains(self) && equalLooks % round == TURN_LOOKS * (members.indexOf(self) + 1L);
    }

    private void describe() {
        String different = others.entrySet().stream()
                .filter(other -> !other.getValue().equals(own.name()))
                .map(other -> other.getKey() + " has " + other.getValue())
                .collect(Collectors.joining(", and "));
        String difference = different.isEmpty()
                ? ""
                : self + " has " + own.name() + ", but " + different
                        + ", so their results may differ: give all members the"
                        + " same version. They then compare their databases";
        note = own.defect()
                .map(defect -> difference.isEmpty() ? defect : difference + "; " + defect)
                .orElse(difference);
    }

    /** Returns the note for the health; empty if there is none. */
    String note() {
        return note;
    }
}
