package io.quorate.internal;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** An application for tests. It keeps the texts of its commands, with their indexes. */
public final class Texts {
    public static final StateMachine<Texts> MACHINE =
            StateMachine.of(Texts::new).command(1, Text.class, new Plain());

    public final List<String> all = new ArrayList<>();

    /** Returns the facts about a command at an index, in the first moment of the cluster. */
    public static Context at(long index) {
        return new Context() {
            @Override
            public long index() {
                return index;
            }

            @Override
            public long time() {
                return 0;
            }

            @Override
            public Instant date() {
                return Instant.EPOCH;
            }

            @Override
            public int version() {
                return 1;
            }

            @Override
            public long after(Duration delay, Command<?, ?> command) {
                throw new UnsupportedOperationException();
            }

            @Override
            public long at(Instant date, Command<?, ?> command) {
                throw new UnsupportedOperationException();
            }

            @Override
            public void cancel(long timer) {
                throw new UnsupportedOperationException();
            }
        };
    }

    /** A command whose result is its text. */
    public record Text(String text) implements Command<Texts, String> {
        @Override
        public String apply(Texts texts, Context context) {
            texts.all.add(context.index() + text);
            return text;
        }
    }

    /** Encodes a command as plain text. */
    private static final class Plain implements Codec<Text> {
        @Override
        public byte[] encode(Text command) {
            return Codec.text().encode(command.text);
        }

        @Override
        public Text decode(ByteBuffer bytes) {
            return new Text(Codec.text().decode(bytes));
        }
    }
}
