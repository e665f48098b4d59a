package io.quorate.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LineageTest {
    private static final Configuration GENESIS =
            Configuration.genesis("raft", List.of(new Member(NodeId.of("n1"), new UUID(1, 1), "n1:1")));
    private static final Configuration ONCE = Lineage.recovered(GENESIS, 40, new UUID(2, 2));
    private static final Configuration TWICE = Lineage.recovered(ONCE, 70, new UUID(3, 3));

    @Test
    void eachRecoveryMakesAnotherCluster() {
        long first = Lineage.fingerprint("c", GENESIS);
        long second = Lineage.fingerprint("c", ONCE);
        assertThat(List.of(first, second, Lineage.fingerprint("c", TWICE))).doesNotHaveDuplicates();
        assertThat(Lineage.formerFingerprints("c", GENESIS)).isEmpty();
        assertThat(Lineage.formerFingerprints("c", ONCE)).containsExactly(first);
        assertThat(Lineage.formerFingerprints("c", TWICE)).containsExactly(second, first);
        assertThat(Lineage.stopSigns(TWICE)).containsExactly(40L, 70L);
    }

    /** The old snapshots contain it, and a new member must get equal ones. */
    @Test
    void theLogBeginsWithTheSameConfigurationAsBefore() {
        assertThat(Lineage.first(TWICE)).isEqualTo(GENESIS);
    }

    /** A replica that applies old entries again must compute the same numbers as the first time. */
    @Test
    void fencingNumbersContainTheDateFromTheFirstLossOfEntries() {
        Configuration once = Lineage.dated(ONCE, GENESIS, 40);
        assertThat(Lineage.datedFrom(once)).isEqualTo(40);
        assertThat(Lineage.datedFrom(Lineage.dated(TWICE, once, 70))).isEqualTo(40);
        assertThat(Lineage.datedFrom(Lineage.dated(TWICE, once, 30)))
                .as("the survivor lacks the first recovery in its log")
                .isEqualTo(30);
        assertThat(Lineage.fingerprint("c", once)).isEqualTo(Lineage.fingerprint("c", ONCE));
        assertThat(Lineage.first(once)).isEqualTo(GENESIS);
    }

    /** Its nodes may be in a rolling upgrade, and must agree on the numbers. */
    @Test
    void aRecoveryByTheFirstReleaseKeepsPlainNumbers() {
        assertThat(Lineage.datedFrom(GENESIS)).isEqualTo(Long.MAX_VALUE);
        assertThat(Lineage.datedFrom(ONCE)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void directoriesFromBeforeARecoveryAreEarlier() {
        assertThat(Lineage.isSameOrEarlier(GENESIS, TWICE)).isTrue();
        assertThat(Lineage.isSameOrEarlier(TWICE, ONCE)).isFalse();
        assertThat(Lineage.isSameOrEarlier(Lineage.recovered(GENESIS, 40, new UUID(4, 4)), TWICE))
                .isFalse();
    }
}
