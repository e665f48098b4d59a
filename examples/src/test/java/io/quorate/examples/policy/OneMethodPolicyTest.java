package io.quorate.examples.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.ReconfigurationPolicy.Plan;
import io.quorate.spi.support.BuiltInPolicy;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.spi.support.SimplePolicy;
import io.quorate.testkit.contract.ReconfigurationPolicyContract;
import org.junit.jupiter.api.Test;

class OneMethodPolicyTest extends ReconfigurationPolicyContract {
    @Override
    protected ReconfigurationPolicy policy() {
        ReconfigurationPolicy usual = new BuiltInPolicy(Voters.AUTOMATIC);
        SimplePolicy sameProtocol =
                (current, next, capabilities) -> next.protocol().equals(current.protocol())
                        ? usual.plan(current, next, capabilities)
                        : new Plan.Refuse("this cluster keeps its protocol; name " + current.protocol());
        return sameProtocol;
    }

    @Test
    void theOtherMethodsHaveTheBuiltInDefaults() {
        ReconfigurationPolicy own = policy();

        assertThat(new BuiltInPolicy(
                        Voters.AUTOMATIC, own.lag(), own.donors(), own.requireLearners(), own.retentionMillis()))
                .isEqualTo(new BuiltInPolicy(Voters.AUTOMATIC));
    }
}
