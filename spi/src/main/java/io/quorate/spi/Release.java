package io.quorate.spi;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release of Quorate and the formats of frames that it reads and writes. Two nodes use the newest format that both
 * know. A cluster can be upgraded node by node if each release knows the newest format of the previous one.
 *
 * @param version the version, such as {@code 1.2.0}
 * @param oldest the oldest format that it knows
 * @param newest the newest format that it knows
 */
public record Release(String version, int oldest, int newest) {
    private static final String UNKNOWN_VERSION = "development";

    /** The beginning of {@link #mismatch}. It is the same in all releases, and must stay so, because other nodes read it. */
    private static final Pattern MISMATCH =
            Pattern.compile("(\\S+) runs release ([ -~]{1,64}?) \\(formats (\\d{1,9}) to (\\d{1,9})\\), ");

    /** This build. */
    public static final Release PRESENT = new Release(builtVersion(), 3, 3);

    /**
     * Reads the version from a resource. Class directories have no manifest, and the manifest of a shaded jar describes the
     * application. Only a build without Maven leaves the placeholder in the resource.
     */
    private static String builtVersion() {
        try (InputStream in = Release.class.getResourceAsStream("version.txt")) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            return text.isEmpty() || text.startsWith("$") ? UNKNOWN_VERSION : text;
        } catch (IOException e) {
            return UNKNOWN_VERSION;
        }
    }

    /**
     * Finds the format for messages between two nodes.
     *
     * @param other the release of the other node
     * @return the newest format that both know; empty if there is none
     */
    public OptionalInt common(Release other) {
        int common = Math.min(newest, other.newest);
        return common >= Math.max(oldest, other.oldest) ? OptionalInt.of(common) : OptionalInt.empty();
    }

    /**
     * Tells if this release reads a format.
     *
     * @param format the format of a frame from another node
     * @return false if it is too old or too new
     */
    public boolean knows(int format) {
        return format >= oldest && format <= newest;
    }

    /**
     * Describes how to resolve two releases without a common format.
     *
     * @param self the node that runs this release
     * @param other the node that runs the other release
     * @param theirs the other release
     * @return a sentence that names both nodes, both releases and the node to upgrade
     */
    public String mismatch(String self, String other, Release theirs) {
        boolean isOlder = newest < theirs.newest;
        return self + " runs " + this + ", " + other + " runs " + theirs + "; upgrade " + (isOlder ? self : other)
                + " first, to a release that also knows format " + (isOlder ? theirs.oldest : oldest);
    }

    /**
     * Reads the release of a node from its reason for refusing a connection.
     *
     * @param node the node that was dialed
     * @param reason the sentence in the refusal
     * @return the release; empty unless the sentence is a {@link #mismatch} of that node
     */
    public static Optional<Release> ofMismatch(NodeId node, String reason) {
        Matcher found = MISMATCH.matcher(reason);
        return found.lookingAt() && found.group(1).equals(node.text())
                ? Optional.of(
                        new Release(found.group(2), Integer.parseInt(found.group(3)), Integer.parseInt(found.group(4))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "release " + version + " (formats " + oldest + " to " + newest + ")";
    }
}
