package io.quorate.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import org.junit.jupiter.api.Test;

final class AdminHintTest {
    /** A peer chooses its own address, and an operator pastes the command into a shell. */
    @Test
    void addressesAreQuoted() {
        assertThat(AdminHint.at("[fd00::1]:7400", AdminHint.updateAddress(NodeId.of("n2"), "$(id):1")))
                .isEqualTo("quorate admin --connect '[fd00::1]:7400' update-address n2 '$(id):1'");
    }
}
