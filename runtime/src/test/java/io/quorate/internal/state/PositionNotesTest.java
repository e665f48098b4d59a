package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A part beside a database has values in two lists. */
class PositionNotesTest {
    private static final StateMachine<Lists> PART = StateMachine.of(Lists::new).command(1, Share.class);

    static final class Lists {
        final ArrayList<long[]> first = new ArrayList<>();
        final ArrayList<long[]> second = new ArrayList<>();

        long shared() {
            return IntStream.range(0, first.size())
                    .filter(i -> first.get(i) == second.get(i))
                    .count();
        }
    }

    record Share() implements Command<Lists, Void> {
        @Override
        public Void apply(Lists lists, Context context) {
            long[] value = {context.index()};
            lists.first.add(value);
            lists.second.add(value);
            return null;
        }
    }

    @ParameterizedTest(name = "pieces of {0} bytes")
    @ValueSource(ints = {64, 1 << 20})
    void sharedValuesSurviveARestartAfterEachCommit(int pieceBytes) throws IOException {
        PositionStore store = new PositionStore();
        StoredNode node = new StoredNode(store, 1, pieceBytes, PART);
        for (long count = 1; count <= 60; count++) {
            assertThat(node.apply(new Share()).committer.commit()).isTrue();

            node = new StoredNode(store, 1, pieceBytes, PART);

            assertThat(node.application.part(PART).<Long>ask(Lists::shared)).isEqualTo(count);
        }
        assertThat(node.committer.isLarge()).isEqualTo(pieceBytes == 64);
    }
}
