package io.quorate.cli;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes values as JSON, in their order, and without any character that could control a terminal. */
enum ValueText {
    /** Keeps the printable characters of all languages. */
    FOR_PEOPLE("[\\p{C}\\p{Zl}\\p{Zp}]"),
    /** Only ASCII, so that the default charset loses nothing. */
    FOR_PROGRAMS("[^ -~]");

    private static final int MAX_BYTES = 1_024;

    private final Pattern escaped;

    ValueText(String escaped) {
        this.escaped = Pattern.compile(escaped);
    }

    /** Anything for which JSON has no type becomes its text. */
    String of(Object value) {
        StringWriter json = new StringWriter();
        try {
            write(value, new JsonWriter(json));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return escape(json.toString());
    }

    /** Escapes further characters in JSON without line breaks, where they can occur only within strings. */
    String escape(String json) {
        return escaped.matcher(json)
                .replaceAll(found -> found.group()
                        .chars()
                        .mapToObj(one -> String.format(Locale.ROOT, "\\\\u%04x", one))
                        .collect(Collectors.joining()));
    }

    private static void write(Object value, JsonWriter json) throws IOException {
        if (value instanceof Map<?, ?> map) {
            json.beginObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                write(entry.getValue(), json.name(text(entry.getKey())));
            }
            json.endObject();
        } else if (value instanceof List<?> list) {
            json.beginArray();
            for (Object item : list) {
                write(item, json);
            }
            json.endArray();
        } else if (value instanceof Boolean flag) {
            json.value(flag);
        } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            json.value(number);
        } else {
            json.value(value == null ? null : text(value));
        }
    }

    private static String text(Object value) {
        if (value instanceof byte[] bytes) {
            return encoded(ByteBuffer.wrap(bytes));
        }
        return value instanceof ByteBuffer bytes ? encoded(bytes) : String.valueOf(value);
    }

    /** Keeps printable ASCII, and writes other bytes as in a URL. */
    private static String encoded(ByteBuffer bytes) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < Math.min(bytes.remaining(), MAX_BYTES); i++) {
            byte one = bytes.get(bytes.position() + i);
            text.append(
                    one >= ' ' && one <= '~' && one != '%'
                            ? Character.toString(one)
                            : String.format(Locale.ROOT, "%%%02X", one));
        }
        return text + (bytes.remaining() > MAX_BYTES ? "... (" + bytes.remaining() + " bytes)" : "");
    }
}
