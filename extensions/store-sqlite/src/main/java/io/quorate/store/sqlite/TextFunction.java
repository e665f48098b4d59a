package io.quorate.store.sqlite;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces a text function of the driver, with the same results. The originals leave their buffers for large or negative
 * numbers and for malformed UTF-8, or depend on the locale of the process. Like them, these read text up to its first NUL.
 *
 * <p>A result that is not valid UTF-8 is refused if {@link Transaction#mayRefuse} allows that, or if the driver is a named module that does
 * not open {@code org.sqlite} and {@code org.sqlite.core}.
 */
final class TextFunction extends ByteFunction {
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
    private final BooleanSupplier mayRefuse;

    TextFunction(String name, BooleanSupplier mayRefuse) {
        this(name, Runtime.getRuntime().maxMemory() / HEAP_PER_RESULT, mayRefuse);
    }

    TextFunction(String name, long roomBytes, BooleanSupplier mayRefuse) {
        this.name = name;
        this.roomBytes = roomBytes;
        this.mayRefuse = mayRefuse;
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
            case "rightstr" -> answer(right(bytes(0), value_int(1)));
            case "strfilter" -> answer(filter(bytes(0), text(0), text(1)));
            case "charindex" -> result(index(text(0), text(1), args() == 3 ? value_int(2) - 1 : 0));
            case "proper" -> answer(capitalize(bytes(0)));
            case "difference" -> result(similarity(soundex(buffer(0)), soundex(buffer(1))));
            default -> answer(pad(bytes(0), count()));
        }
    }

    private void answer(String bytes) throws SQLException {
        if (!answerText(bytes, !mayRefuse.getAsBoolean())) {
            throw new IllegalArgumentException("would return malformed UTF-8: pass text, and no other blob");
        }
    }

    private String replicate() throws SQLException {
        String text = bytes(0);
        // The result ends at the first NUL, too.
        long count = text.length() < allBytes(0).length() || text.isEmpty() ? Math.min(count(), 1) : count();
        checkSize((double) count * text.length());
        return text.repeat((int) count);
    }

    private String pad(String text, long length) {
        long missing = Math.max(0, length - beginnings(text).length);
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

    /** Returns where each character begins. A character is a byte with the continuation bytes that follow it. */
    private static int[] beginnings(String bytes) {
        return IntStream.range(0, bytes.length())
                .filter(i -> i == 0 || (bytes.charAt(i) & 0xc0) != 0x80)
                .toArray();
    }

    private static String right(String bytes, int length) {
        int[] beginnings = beginnings(bytes);
        int kept = Math.min(length, beginnings.length);
        return kept <= 0 ? "" : bytes.substring(beginnings[beginnings.length - kept]);
    }

    private static String filter(String bytes, String text, String allowed) {
        Set<Integer> characters =
                allowed.codePoints().mapToObj(TextFunction::comparable).collect(Collectors.toSet());
        int[] decoded = text.codePoints().toArray();
        int[] beginnings = beginnings(bytes);
        StringBuilder kept = new StringBuilder();
        for (int i = 0; i < decoded.length; i++) {
            if (characters.contains(comparable(decoded[i]))) {
                kept.append(bytes, beginnings[i], i + 1 < decoded.length ? beginnings[i + 1] : bytes.length());
            }
        }
        return kept.toString();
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

    private long count() throws SQLException {
        long count = value_long(1);
        if (count < 0) {
            throw new IllegalArgumentException("got " + count + ": pass 0 or more");
        }
        return count;
    }

    /** Returns an argument, with one code point for each of its {@link #beginnings}. */
    private String text(int index) throws SQLException {
        ByteBuffer bytes = buffer(index);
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

    private ByteBuffer buffer(int index) throws SQLException {
        return ByteBuffer.wrap(bytes(index).getBytes(StandardCharsets.ISO_8859_1));
    }
}
