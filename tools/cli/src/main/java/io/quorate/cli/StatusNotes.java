package io.quorate.cli;

import io.quorate.internal.admin.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The notes of a node. The line of its autopilot travels among them, but it is no problem.
 *
 * @param problems the notes that need an operator
 * @param autopilot what the autopilot does next; empty without it
 * @param zones the zone of each member, where the node knows it
 */
record StatusNotes(List<String> problems, Optional<String> autopilot, Map<String, String> zones) {
    static final String AUTOPILOT = "autopilot: ";
    private static final Pattern ZONE = Pattern.compile(AUTOPILOT + "zone of ([^:]+): (.+)");

    static StatusNotes of(NodeView view) {
        Map<String, String> zones = new TreeMap<>();
        view.notes().stream()
                .map(ZONE::matcher)
                .filter(Matcher::matches)
                .forEach(zone -> zones.put(zone.group(1), zone.group(2)));
        return new StatusNotes(
                view.notes().stream()
                        .filter(note -> !note.startsWith(AUTOPILOT))
                        .toList(),
                view.notes().stream()
                        .filter(note -> note.startsWith(AUTOPILOT))
                        .map(note -> note.substring(AUTOPILOT.length()))
                        .findFirst(),
                zones);
    }
}
