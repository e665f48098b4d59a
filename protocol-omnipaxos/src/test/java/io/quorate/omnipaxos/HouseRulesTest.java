package io.quorate.omnipaxos;

import io.quorate.testkit.arch.HouseRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the dependencies of this module. */
@Tag("slow")
class HouseRulesTest {
    @Test
    void keepsTheHouseRules() {
        HouseRules.core("io.quorate.omnipaxos");
    }
}
