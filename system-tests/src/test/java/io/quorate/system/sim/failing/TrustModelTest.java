package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.failing.TrustModel.Mistake;
import io.quorate.testsupport.model.Exploration;
import io.quorate.testsupport.model.Exploration.Result;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Explores all states of {@link TrustModel}. */
@Tag("slow")
class TrustModelTest {
    private static final int MAX_STATES = 1_000_000;

    @Test
    void noAnswerIsContradictedAndOnlyALostTrustedProcessBlocksAVerdict() {
        TrustModel model = new TrustModel(Set.of());
        Result result = Exploration.of(model, MAX_STATES);
        System.out.println("trust: " + result + ", " + model.stuckStates() + " stuck");
        assertThat(result.violation()).isEmpty();
        assertThat(result.complete()).isTrue();
        assertThat(result.states()).isEqualTo(237_735);
        assertThat(model.stuckStates()).isPositive();
    }

    @ParameterizedTest
    @EnumSource
    void eachMistakeContradictsAnAnswer(Mistake mistake) {
        Result result = Exploration.of(new TrustModel(Set.of(mistake)), MAX_STATES);
        System.out.println("trust with the mistake " + mistake + ": " + result);
        assertThat(result.violation().orElseThrow()).startsWith(TrustModel.CONTRADICTED);
    }
}
