package io.quorate.examples.kv.redis;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * A client's request: the name of a command and its arguments.
 *
 * @param words the name and the arguments; never empty
 */
record Request(List<byte[]> words) {
    /** Returns the name as the client wrote it. */
    String name() {
        return text(0);
    }

    int size() {
        return words.size();
    }

    byte[] bytes(int position) {
        return words.get(position);
    }

    String text(int position) {
        return new String(words.get(position), StandardCharsets.UTF_8);
    }

    String upper(int position) {
        return text(position).toUpperCase(Locale.ROOT);
    }

    /** Returns the arguments from a position on. */
    List<byte[]> from(int position) {
        return words.subList(position, words.size());
    }

    long weight() {
        long weight = 0;
        for (byte[] word : words) {
            weight += word.length + RequestDecoder.WORD_OVERHEAD;
        }
        return weight;
    }
}
