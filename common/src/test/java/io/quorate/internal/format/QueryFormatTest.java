package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.internal.Texts;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class QueryFormatTest {
    record Summary(int count) {}

    /** Has the name of the command. */
    record Text(int first) implements Query<Texts, Summary> {
        @Override
        public Summary ask(Texts texts) {
            return new Summary(texts.all.size() - first);
        }
    }

    private static final StateMachine<Texts> MACHINE =
            Texts.MACHINE.query(2, Text.class).value(3, Summary.class);

    @Test
    void queriesAndTheirTypesAreNoPartOfWhatAReplicaStores() {
        assertThat(new Application<>(MACHINE).shape().text())
                .isEqualTo(new Application<>(Texts.MACHINE).shape().text());
        assertThat(RequestFormats.of(MACHINE).shape().text()).contains("Summary");
    }

    @Test
    void theQueryOfAPartReachesItsState() {
        Application<Texts> whole = new Application<>(StateMachine.of(Texts::new).with(300, MACHINE));
        whole.apply(new Texts.Text("a"), Texts.at(1));
        Query<?, ?> query =
                whole.queries().decode(ByteBuffer.wrap(whole.queries().encode(new Text(-2), 100)));
        byte[] answer = whole.queries().encodeAnswer(query, whole.answer(query), 100);
        assertThat(whole.queries().decodeAnswer(query, ByteBuffer.wrap(answer))).isEqualTo(new Summary(3));
    }
}
