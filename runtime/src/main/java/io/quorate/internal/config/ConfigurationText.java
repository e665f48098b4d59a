package io.quorate.internal.config;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import com.typesafe.config.ConfigOrigin;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/**
 * The text of a configuration file.
 *
 * @param text the text without byte order marks, and with LF as its line end. Bytes that are not valid in its encoding are
 *     U+FFFD
 * @param bytes the size of the file; above {@link #MAX_BYTES}, the text is incomplete
 */
record ConfigurationText(String text, int bytes) {
    /** The maximum size of a file together with all files that it includes. */
    static final int MAX_BYTES = 1 << 20;

    /** Reads a file in UTF-8, or in the encoding that its byte order mark names. */
    @SuppressWarnings("deprecation") // The builder needs Commons IO 2.12, and many applications have an older version.
    static ConfigurationText read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            // Not XmlStreamReader: concurrent calls sort its one array of marks, and lose some of them.
            BOMInputStream marked =
                    new BOMInputStream(new ByteArrayInputStream(bytes), UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE);
            String text = IOUtils.toString(marked, marked.hasBOM() ? marked.getBOMCharsetName() : "UTF-8");
            // In HOCON, a lone CR would not end a comment. Joined files have a mark at the start of each part.
            return new ConfigurationText(text.replaceAll("\r\n?", "\n").replaceAll("(?m)^\ufeff+", ""), bytes.length);
        }
    }

    /** Returns the file of a value. {@link FileParser} names it only in the description of the origin. */
    static Optional<String> fileOf(ConfigOrigin origin) {
        return Optional.ofNullable(origin.filename())
                .or(() -> Optional.of(origin.withLineNumber(-1).description()))
                .filter(name -> new File(name).isFile());
    }

    /** Reads the file of a value again. Empty if there is none, or if it cannot be read any more. */
    static Optional<ConfigurationText> of(ConfigOrigin origin) {
        try {
            Optional<String> file = fileOf(origin);
            return file.isPresent() ? Optional.of(read(Path.of(file.get()))) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns a line, counted from 1; the last one if there are fewer. */
    String line(int number) {
        String[] lines = text.stripTrailing().split("\n", -1);
        return number < 1 ? "" : lines[Math.min(number, lines.length) - 1];
    }

    /** Returns the numbers of the lines that contain a pattern, counted from 1. */
    IntStream linesWith(Pattern pattern) {
        String[] lines = text.split("\n", -1);
        return IntStream.rangeClosed(1, lines.length)
                .filter(number -> pattern.matcher(lines[number - 1]).find());
    }
}
