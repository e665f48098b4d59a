package io.quorate.internal.request;

import io.quorate.internal.session.SessionVerdict;
import java.util.Optional;

/** A session entry that is proposed. Its outcome only says that it was decided. The verdict contains the result. */
final class SessionProposal extends PendingCommand {
    /** Set before the future completes as decided. */
    Optional<SessionVerdict> verdict = Optional.empty();

    SessionProposal(byte[] payload, int version) {
        super(payload, version);
    }

    @Override
    boolean isOfSession() {
        return true;
    }
}
