package io.quorate.internal.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import org.junit.jupiter.api.Test;

class NonMemberRepliesTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");

    private final NonMemberReplies<NodeId> strangers = new NonMemberReplies<>();

    @Test
    void eachIsAnsweredOnceInAWhile() {
        assertThat(strangers.answer(A)).isTrue();
        assertThat(strangers.answer(A)).isFalse();
        assertThat(strangers.answer(B)).isTrue();
        for (int i = 1; i < NonMemberReplies.PAUSE_TICKS; i++) {
            strangers.tick();
            assertThat(strangers.answer(A)).isFalse();
        }
        strangers.tick();
        assertThat(strangers.answer(A)).isTrue();
        assertThat(strangers.answer(A)).isFalse();
    }
}
