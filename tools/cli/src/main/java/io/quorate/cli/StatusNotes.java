package io.quorate.cli;

import io.quorate.internal.admin.NodeView;
import java.util.List;
import java.util.Optional;

/**
 * The notes of a node. The line of its autopilot travels among them, so that older tools show it, but it is no problem.
 *
 * @param problems the notes that need an operator
 * @param autopilot what the autopilot does next; empty without it
 */
record StatusNotes(List<String> problems, Optional<String> autopilot) {
    static final String AUTOPILOT = "autopilot: ";

    static StatusNotes of(NodeView view) {
        return new StatusNotes(
                view.notes().stream()
                        .filter(note -> !note.startsWith(AUTOPILOT))
                        .toList(),
                view.notes().stream()
                        .filter(note -> note.startsWith(AUTOPILOT))
                        .map(note -> note.substring(AUTOPILOT.length()))
                        .findFirst());
    }
}
