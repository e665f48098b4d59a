package io.quorate.system.compatibility.data.formats;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A fixed value with the code that writes and reads it.
 *
 * @param name the permanent name of the sample, without spaces
 * @param formats the formats whose new version may change the bytes; none if the bytes must never change
 */
record Sample<T>(
        String name, T value, Conversion<T, byte[]> writer, Conversion<byte[], T> reader, List<Format> formats) {
    /** Encodes or decodes. */
    interface Conversion<A, B> {
        B apply(A from) throws IOException;
    }

    static <T> Sample<T> of(
            String name, T value, Conversion<T, byte[]> writer, Conversion<byte[], T> reader, Format... formats) {
        return new Sample<>(name, value, writer, reader, List.of(formats));
    }

    /** Returns a sample of bytes that are only compared or passed on, such as a fingerprint. */
    static Sample<byte[]> opaque(String name, byte[] bytes, Format... formats) {
        return of(name, bytes, same -> same, same -> same, formats);
    }

    /** Returns the name with the present versions. One key has the same bytes for ever. */
    String key() {
        return formats.stream().map(Format::withVersion).collect(Collectors.joining(",", name + " [", "]"));
    }

    /** Returns the bytes that the present build writes, in hexadecimal digits. */
    String written() throws IOException {
        return HexFormat.of().formatHex(writer.apply(value));
    }

    /** Reads bytes of any version, and returns them as the present build writes them. */
    String rewritten(String hex) throws IOException {
        return HexFormat.of().formatHex(writer.apply(reader.apply(HexFormat.of().parseHex(hex))));
    }

    @Override
    public String toString() {
        return name;
    }
}
