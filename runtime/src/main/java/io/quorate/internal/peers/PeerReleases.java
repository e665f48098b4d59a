package io.quorate.internal.peers;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds out which release of Quorate the other members run. Owned by the loop.
 *
 * <p>Since 0.3.0, a member names its release. The two releases before it are recognized by their messages: both know only
 * format 1 of frames, and only 0.2.0 tells its types. The names in their handshakes are of no use, because they are equal, or
 * those of the application's jar.
 */
public final class PeerReleases {
    /** The release that compares no types. */
    public static final String FIRST = "0.1.0";
    /** The last release that does not name itself. */
    public static final String SECOND = "0.2.0";
    /** One of these two. */
    public static final String FIRST_OR_SECOND = SECOND + " or older";

    /** Release 0.2.0 repeats its types every 10 s. So it has had two chances in this time. */
    private static final long WITHOUT_TYPES_TICKS = Ticks.ofMillis(25_000);
    /** Any program can invent node names. */
    private static final int MOST_NODES = 256;

    private static final Pattern BEFORE_FACTS = Pattern.compile("0\\.[123]\\..*");

    private final PeerReports reports;
    private final Map<DirectoryId, Evidence> nodes = new TreeMap<>();

    /** What the newest start of a directory has shown. */
    private static final class Evidence {
        final long start;
        Optional<String> release = Optional.empty();
        /** The ticks of the first and the last report since the last silence. */
        long since;

        long last;

        Evidence(long start, long now) {
            this.start = start;
            this.since = now;
            this.last = now;
        }
    }

    public PeerReleases(PeerReports reports) {
        this.reports = reports;
    }

    /**
     * Notes what a message reveals of its sender.
     *
     * @param format the newest format of frames that the sender knows
     */
    public void heard(Hello from, int format, RuntimeMessage message) {
        boolean namesItself = format >= RuntimeMessage.Runs.FORMAT;
        if (message instanceof RuntimeMessage.Runs runs) {
            evidence(from).release = Optional.of(runs.release());
        } else if (message instanceof RuntimeMessage.Types && !namesItself) {
            evidence(from).release = Optional.of(SECOND);
        } else if (message instanceof RuntimeMessage.Standing) {
            Evidence evidence = evidence(from);
            if (!namesItself && !evidence.release.equals(Optional.of(SECOND))) {
                reportedWithoutTypes(evidence);
            }
        }
    }

    private void reportedWithoutTypes(Evidence evidence) {
        long now = reports.now();
        if (now - evidence.last > PeerReports.REACHABLE_TICKS) {
            evidence.since = now;
        }
        evidence.last = now;
        if (now - evidence.since >= WITHOUT_TYPES_TICKS) {
            evidence.release = Optional.of(FIRST);
        } else if (evidence.release.isEmpty()) {
            evidence.release = Optional.of(FIRST_OR_SECOND);
        }
    }

    private Evidence evidence(Hello from) {
        if (nodes.size() > MOST_NODES) {
            nodes.clear();
        }
        DirectoryId sender = DirectoryId.of(from);
        Evidence known = nodes.get(sender);
        if (known == null || known.start != from.start().id()) {
            known = new Evidence(from.start().id(), reports.now());
            nodes.put(sender, known);
        }
        return known;
    }

    /** Returns the release of a member; empty if it is not heard, because it may return with another one. */
    public Optional<String> of(Member member) {
        return reports.standing(member)
                .map(heard -> nodes.get(DirectoryId.of(member)))
                .flatMap(evidence -> evidence.release);
    }

    /** True if the last start of a member that this node has heard runs 0.4.0 or a later release. */
    public boolean knowsMarker(Member member) {
        return isRecent(nodes.get(DirectoryId.of(member)));
    }

    /** The same for any directory with a name. */
    public boolean knowsFacts(NodeId node) {
        return nodes.entrySet().stream().anyMatch(one -> one.getKey().node().equals(node) && isRecent(one.getValue()));
    }

    /** True if a member is heard, and runs a release before 0.4.0. */
    public boolean isKnownToBeOlder(Member member) {
        return of(member).isPresent() && !knowsMarker(member);
    }

    private static boolean isRecent(Evidence evidence) {
        return evidence != null
                && evidence.release
                        .filter(release -> !BEFORE_FACTS.matcher(release).matches())
                        .isPresent();
    }

    /** Returns the tick at which this node first heard the present start of a member; the highest number if it has not. */
    public long heardSince(Member member) {
        Evidence evidence = nodes.get(DirectoryId.of(member));
        return evidence == null ? Long.MAX_VALUE : evidence.since;
    }
}
