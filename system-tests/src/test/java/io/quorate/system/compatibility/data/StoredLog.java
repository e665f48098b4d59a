package io.quorate.system.compatibility.data;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The files of a node's log, by which a test proves that a release has written something. Like {@link StoredHead}, it repeats the
 * released layouts.
 *
 * @param bytes one character for each byte
 */
record StoredLog(String bytes) {
    private static final int MARKER = 8;

    /** The kind, the length, and the first and the last index. The caller follows. */
    private static final String REFUSAL = "(?s)\\x09\\x00{3}[\\x0b-\\x20](?:[\\x80-\\xff]{0,2}[\\x01-\\x7f]){2}";

    static StoredLog of(Node node) throws IOException {
        StringBuilder bytes = new StringBuilder();
        try (Stream<Path> files = Files.list(node.directory())) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".log")).toList()) {
                bytes.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return new StoredLog(bytes.toString());
    }

    /** The marker is a single byte, so it is found by its checksum, in the list that the node's own build prints. */
    static boolean hasMarker(Node node) {
        CRC32C checksum = new CRC32C();
        checksum.update(MARKER);
        return node.host()
                .ask(List.of("quorate", "log", "entries", node.directory().toString(), "--count", "1000"))
                .contains(String.format(Locale.ROOT, " 1 bytes checksum %08x", checksum.getValue()));
    }

    boolean contains(String text) {
        return bytes.contains(text);
    }

    boolean refuses(long session) {
        String littleEndian =
                HexFormat.of().toHexDigits(Long.reverseBytes(session)).replaceAll("..", "\\\\x$0");
        return Pattern.compile(REFUSAL + "\\x00" + littleEndian).matcher(bytes).find();
    }
}
