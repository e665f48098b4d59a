package io.quorate.internal.data;

import io.quorate.api.Configuration;
import io.quorate.spi.Ballot;
import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;

/**
 * Limits for numbers from other nodes. A flipped bit or a defective node can produce an index, an epoch or a start that
 * no cluster reaches. If such a number were stored, the receiver could never work again.
 */
public final class Plausible {
    /** More than a million entries per second for 200 years. */
    public static final long MAX_NUMBER = 1L << 53;

    private Plausible() {}

    /** Reads a number. */
    public static long number(WireInput in) {
        return checked(in.number());
    }

    public static long checked(long number) {
        if (number < 0 || number > MAX_NUMBER) {
            throw new MalformedException("number " + number + " is too high for a cluster");
        }
        return number;
    }

    public static Ballot checked(Ballot round) {
        checked(round.number());
        return round;
    }

    public static Configuration checked(Configuration configuration) {
        checked(configuration.id());
        checked(configuration.epoch());
        return configuration;
    }

    /**
     * Checks an epoch that has begun. Its configuration must not be older than the previous stop-sign, and that of the
     * donors must be older. Releases before 0.3.0 also announce the configuration that has added them as donors, which
     * is left out.
     */
    public static Epoch begun(Epoch told) {
        checked(told.seal().round());
        checked(told.configuration());
        told.donors().ifPresent(Plausible::checked);
        boolean namesOwnAddition = told.goal().isEmpty()
                && told.donors().filter(known -> known.epoch() == told.number()).isPresent();
        Epoch epoch = namesOwnAddition ? told.announced(told.configuration()) : told;
        boolean follows = epoch.stopSignIndex() == 0
                || epoch.donors()
                        .filter(before -> before.id() >= epoch.stopSignIndex() || before.epoch() + 1 != epoch.number())
                        .isEmpty();
        if (epoch.goal().isPresent()
                || checked(epoch.stopSignIndex()) > epoch.configuration().id()
                || !follows) {
            throw new MalformedException("an epoch that contradicts itself: " + epoch);
        }
        return epoch;
    }
}
