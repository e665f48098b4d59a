package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.admin.StateCheck;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerTest {
    @ParameterizedTest
    @ValueSource(strings = {"fa0b1c2d", "3fa0b1c2", "12345678"})
    void aDigestBeginsBelowItsHeadingEvenIfItLooksLikeANumber(String digest) {
        StateCheck check = new StateCheck(7, new TreeMap<>(Map.of(NodeId.of("n1"), digest, NodeId.of("n2"), "")));

        assertThat(Answer.of(check).text().lines())
                .contains("member  state at index 7", "n1      " + digest, "n2      no answer");
    }
}
