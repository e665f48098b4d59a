package io.quorate.store.sqlite;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import org.sqlite.Function;
import org.sqlite.core.Codes;
import org.sqlite.core.NativeDB;

/** A function that sees text as SQLite does: as bytes, which need not be valid UTF-8. Each byte is one {@code char}. */
abstract class ByteFunction extends Function {
    final boolean isNull(int index) throws SQLException {
        return value_type(index) == Codes.SQLITE_NULL;
    }

    final String allBytes(int index) throws SQLException {
        return new String(Objects.requireNonNullElse(value_blob(index), new byte[0]), StandardCharsets.ISO_8859_1);
    }

    /** Returns an argument up to its first NUL. */
    final String bytes(int index) throws SQLException {
        String bytes = allBytes(index);
        int end = bytes.indexOf(0);
        return end < 0 ? bytes : bytes.substring(0, end);
    }

    /** Returns text to SQLite. Returns false instead if it is malformed, and either may not or cannot be passed. */
    final boolean answerText(String bytes, boolean mayBeMalformed) throws SQLException {
        byte[] raw = bytes.getBytes(StandardCharsets.ISO_8859_1);
        String text = new String(raw, StandardCharsets.UTF_8);
        if (text.indexOf(0xFFFD) < 0 || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), raw)) {
            result(text);
            return true;
        }
        return mayBeMalformed && answerMalformed(raw);
    }

    /** The public methods of the driver accept text only as a {@code String}. As a named module, it hides the others. */
    private boolean answerMalformed(byte[] text) {
        try {
            Method result = NativeDB.class.getDeclaredMethod("result_text_utf8", long.class, byte[].class);
            result.setAccessible(true);
            result.invoke(field("db"), field("context"), text);
            return true;
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            return false;
        }
    }

    private Object field(String name) throws ReflectiveOperationException {
        Field field = Function.class.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(this);
    }
}
