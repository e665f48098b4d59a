package io.quorate.browser.live;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The parameters of an address. A mistake causes an {@link IllegalArgumentException} that explains it. */
final class Query {
    private final Map<String, String> values = new LinkedHashMap<>();

    /** Reads the text after the question mark, as the browser has sent it. */
    Query(String parameters) {
        for (String parameter : Splitter.on('&').omitEmptyStrings().split(parameters)) {
            List<String> parts = Splitter.on('=').limit(2).splitToList(parameter);
            String name = decode(parts.get(0));
            if (values.put(name, parts.size() == 1 ? "" : decode(parts.get(1))) != null) {
                throw new IllegalArgumentException("'" + name + "' is given twice");
            }
        }
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return text; // No name or value has a percent sign, so a later check quotes this text.
        }
    }

    void allowOnly(List<String> names) {
        for (String name : values.keySet()) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException("'" + name + "' is not a parameter; use one of " + names);
            }
        }
    }

    /** Returns these parameters, and those of the defaults that are missing here. */
    Query withDefaults(String defaults) {
        Query both = new Query(defaults);
        both.values.putAll(values);
        return both;
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns a parameter, or an empty text if it is missing. */
    String text(String name) {
        return values.getOrDefault(name, "");
    }

    long number(String name, long ifMissing, long min, long max) {
        return has(name) ? number(name, text(name), min, max) : ifMissing;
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
