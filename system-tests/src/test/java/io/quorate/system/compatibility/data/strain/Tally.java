package io.quorate.system.compatibility.data.strain;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import java.util.Optional;

/** Counts the characters that clients send. This package must compile against the baseline. */
final class Tally {
    static final StateMachine<Tally> MACHINE = StateMachine.of(Tally::new)
            .command(1, Add.class)
            .query(2, Total.class)
            .with(100, Coordination.MACHINE);

    private long characters;

    record Add(String text) implements Command<Tally, Long> {
        @Override
        public Long apply(Tally state, Context context) {
            state.characters += text.length();
            return state.characters;
        }
    }

    record Total() implements Query<Tally, Optional<Long>> {
        @Override
        public Optional<Long> ask(Tally state) {
            return Optional.of(state.characters);
        }
    }
}
