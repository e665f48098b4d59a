package io.quorate.browser.live;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;

/** The parameters of an address. A wrong value causes an {@link IllegalArgumentException} that explains it. */
record Query(String parameters) {
    /** Returns a parameter, or an empty text if it is missing. */
    String text(String name) {
        return Splitter.on('&')
                .splitToStream(parameters)
                .filter(one -> one.startsWith(name + "="))
                .map(one -> one.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    long number(String name, long ifMissing, long min, long max) {
        return text(name).isEmpty() ? ifMissing : number(name, text(name), min, max);
    }

    static long number(String name, String text, long min, long max) {
        Long number = Longs.tryParse(text);
        if (number == null || number < min || number > max) {
            throw new IllegalArgumentException(
                    name + " must be a number from " + min + " to " + max + ", not '" + text + "'");
        }
        return number;
    }
}
