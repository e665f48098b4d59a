package io.quorate.store.sqlite;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/**
 * Replaces a text function of the driver, with the same results. The originals leave their buffers for large or negative
 * numbers and for malformed UTF-8, or depend on the locale of the process. Like them, these read text up to its first NUL.
 */
final class TextFunction extends Function {
    static final Set<String> NAMES =
            Set.of("replicate", "padl", "padr", "padc", "rightstr", "strfilter", "charindex", "proper", "difference");

    /** Begins the one error that depends on the process, and that other replicas may not have. */
    static final String SHORT_HEAP = "the heap has no room for the result of ";

    /** The Soundex digit of each letter from A to Z. */
    private static final String SOUNDS = "01230120022455012623010202";

    /** Stands for a malformed character. No UTF-8 decodes to this half of a surrogate pair alone. */
    private static final char MALFORMED = Character.MIN_HIGH_SURROGATE;

    private static final char REPLACEMENT = 0xFFFD;

    /** The largest value that SQLite accepts. */
    private static final int VALUE_BYTES = 1_000_000_000;

    /** A result is in the heap as a string and as bytes, and must leave room for the rest of the replica. */
    private static final int HEAP_PER_RESULT = 4;

    private final String name;
    private final long roomBytes;

    TextFunction(String name) {
        this(name, Runtime.getRuntime().maxMemory() / HEAP_PER_RESULT);
    }

    TextFunction(String name, long roomBytes) {
        this.name = name;
        this.roomBytes = roomBytes;
    }

    @Override
    protected void xFunc() throws SQLException {
        try {
            if (isNull(0)
                    || (Set.of("rightstr", "strfilter", "charindex", "difference")
                                    .contains(name)
                            && isNull(1))) {
                result();
            } else {
                compute();
            }
        } catch (IllegalArgumentException e) {
            error(name + " " + e.getMessage());
        } catch (OutOfMemoryError e) {
            error(SHORT_HEAP + name + ": give the process more heap (-Xmx)");
        }
    }

    private void compute() throws SQLException {
        switch (name) {
            case "replicate" -> answer(replicate());
            case "rightstr" -> answer(right(text(0), value_int(1)));
            case "strfilter" -> answer(filter(text(0), text(1)));
            case "charindex" -> result(index(text(0), text(1), args() == 3 ? value_int(2) - 1 : 0));
            case "proper" -> answer(capitalize(text(0)));
            case "difference" -> result(similarity(soundex(bytes(0)), soundex(bytes(1))));
            default -> answer(pad(text(0), count()));
        }
    }

    /** The driver accepts text only as a {@code String}. */
    private void answer(String text) throws SQLException {
        if (text.codePoints().anyMatch(character -> character == MALFORMED)) {
            throw new IllegalArgumentException("would return malformed UTF-8: pass text, and no other blob");
        }
        result(text);
    }

    private String replicate() throws SQLException {
        ByteBuffer text = bytes(0);
        // The result ends at the first NUL, too.
        long count = text.limit() < text.capacity() || text.limit() == 0 ? Math.min(count(), 1) : count();
        checkSize((double) count * text.limit());
        return text(0).repeat((int) count);
    }

    private String pad(String text, long length) {
        long missing = Math.max(0, length - text.codePointCount(0, text.length()));
        checkSize((double) missing + text.length());
        int left = (int)
                switch (name) {
                    case "padl" -> missing;
                    case "padc" -> missing / 2;
                    default -> 0;
                };
        return " ".repeat(left) + text + " ".repeat((int) missing - left);
    }

    private void checkSize(double bytes) {
        if (bytes > VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "would return more than " + VALUE_BYTES + " bytes: pass a smaller number");
        }
        if (bytes > roomBytes) {
            throw new OutOfMemoryError("a result may have " + roomBytes + " bytes");
        }
    }

    private static String right(String text, int length) {
        int kept = Math.min(Math.max(length, 0), text.codePointCount(0, text.length()));
        return text.substring(text.offsetByCodePoints(text.length(), -kept));
    }

    private static String filter(String text, String allowed) {
        Set<Integer> characters =
                allowed.codePoints().mapToObj(TextFunction::comparable).collect(Collectors.toSet());
        return join(text.codePoints().filter(character -> characters.contains(comparable(character))));
    }

    private static int index(String part, String text, int skipped) {
        if (part.isEmpty() || skipped >= text.codePointCount(0, text.length())) {
            return 0;
        }
        int index = join(text.codePoints().map(TextFunction::comparable))
                .indexOf(
                        join(part.codePoints().map(TextFunction::comparable)),
                        text.offsetByCodePoints(0, Math.max(skipped, 0)));
        return index < 0 ? 0 : text.codePointCount(0, index) + 1;
    }

    /** The driver reads malformed characters, U+FFFE and U+FFFF as U+FFFD. */
    private static int comparable(int character) {
        return character == MALFORMED || character == 0xFFFE || character == 0xFFFF ? REPLACEMENT : character;
    }

    private static String capitalize(String text) {
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (isLetter(characters[i])) {
                boolean beginsWord = i == 0 || characters[i - 1] == ' ' || characters[i - 1] == '\t';
                characters[i] =
                        beginsWord ? Character.toUpperCase(characters[i]) : Character.toLowerCase(characters[i]);
            }
        }
        return new String(characters);
    }

    /** The driver's variant: it also encodes the first letter, keeps repeated digits, and ignores the high bit of a byte. */
    private static String soundex(ByteBuffer text) {
        StringBuilder code = new StringBuilder();
        while (text.hasRemaining() && code.length() < 4) {
            byte next = text.get();
            if (code.isEmpty() && isLetter(next)) {
                code.append(Character.toUpperCase((char) next));
            }
            char digit = isLetter(next & 0x7f) ? SOUNDS.charAt((next & 0x1f) - 1) : '0';
            if (!code.isEmpty() && digit != '0') {
                code.append(digit);
            }
        }
        return (code.isEmpty() ? "?" : code) + "000";
    }

    private static int similarity(String one, String other) {
        return (int) IntStream.range(0, 4)
                .filter(i -> one.charAt(i) == other.charAt(i))
                .count();
    }

    private static boolean isLetter(int character) {
        return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z');
    }

    private static String join(IntStream characters) {
        return characters
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private boolean isNull(int index) throws SQLException {
        return value_type(index) == Codes.SQLITE_NULL;
    }

    private long count() throws SQLException {
        long count = value_long(1);
        if (count < 0) {
            throw new IllegalArgumentException("got " + count + ": pass 0 or more");
        }
        return count;
    }

    /** Returns an argument. Each character is a byte with the continuation bytes that follow it. */
    private String text(int index) throws SQLException {
        ByteBuffer bytes = bytes(index);
        String decoded = StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
        if (decoded.indexOf(REPLACEMENT) < 0) {
            return decoded;
        }
        StringBuilder text = new StringBuilder();
        int begin = 0;
        for (int end = 1; end <= bytes.limit(); end++) {
            if (end == bytes.limit() || (bytes.get(end) & 0xc0) != 0x80) {
                try {
                    text.append(StandardCharsets.UTF_8.newDecoder().decode(bytes.slice(begin, end - begin)));
                } catch (CharacterCodingException e) {
                    text.append(MALFORMED);
                }
                begin = end;
            }
        }
        return text.toString();
    }

    /** Returns an argument, with the limit at its first NUL. */
    private ByteBuffer bytes(int index) throws SQLException {
        byte[] bytes = Objects.requireNonNullElse(value_blob(index), new byte[0]);
        int length = 0;
        while (length < bytes.length && bytes[length] != 0) {
            length++;
        }
        return ByteBuffer.wrap(bytes, 0, length);
    }
}
