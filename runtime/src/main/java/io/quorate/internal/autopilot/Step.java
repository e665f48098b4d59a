package io.quorate.internal.autopilot;

import io.quorate.internal.change.ChangeRequest;

/**
 * A change that the autopilot wants.
 *
 * @param action follows "the autopilot" in a sentence, and tells steps apart
 * @param reason follows "because"
 */
record Step(ChangeRequest request, String action, String reason) {
    @Override
    public String toString() {
        return action + ", because " + reason;
    }
}
