package io.quorate.internal.state;

import io.quorate.internal.data.CommandFailure;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.util.Optional;

/**
 * The entries that all replicas have skipped: a part of the replicated state. A released format never changes.
 *
 * @param count the number of skipped entries
 * @param command the last command that has failed
 * @param version the version of the last switch that has failed; 0 if there is none. Further switches up to it are ignored
 * @param migration the failure of that switch
 */
public record Failures(long count, Optional<CommandFailure> command, int version, Optional<CommandFailure> migration) {
    public static final Failures NONE = new Failures(0, Optional.empty(), 0, Optional.empty());

    Failures withCommand(CommandFailure failure) {
        return new Failures(count + 1, Optional.of(failure), version, migration);
    }

    Failures withSwitch(int failedVersion, CommandFailure failure) {
        return new Failures(count + 1, command, failedVersion, Optional.of(failure));
    }

    void write(WireOutput out) {
        out.number(count)
                .optional(command, CommandFailure::write)
                .number(version)
                .optional(migration, CommandFailure::write);
    }

    static Failures read(WireInput in) {
        return new Failures(
                in.number(),
                in.optional(CommandFailure::read),
                in.number(Integer.MAX_VALUE),
                in.optional(CommandFailure::read));
    }
}
