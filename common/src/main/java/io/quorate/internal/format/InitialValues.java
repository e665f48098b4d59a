package io.quorate.internal.format;

import io.quorate.internal.format.StateFields.Slot;
import io.quorate.internal.shape.Element;
import io.quorate.internal.shape.Element.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.util.Locale;
import java.util.zip.CRC32C;

/** Describes the values of the fields in an empty state, on which snapshots and the beginning of the log rely. */
final class InitialValues {
    private InitialValues() {}

    /** Returns the element for the field with a path. */
    static Element of(Slot slot, StateFields fields, String field) {
        String path = field + Element.INITIAL;
        String value = digest(slot, slot.first());
        if (!value.equals(digest(slot, fields.second(slot)))) {
            return new Element(Kind.INITIAL, path, Element.VARYING, 1, "-");
        }
        boolean isConstant = Modifier.isFinal(slot.field().getModifiers())
                && !slot.isGroup()
                && fields.formats().within(slot.type()).stream().noneMatch(fields.formats()::isMutable);
        String source = isConstant ? Element.CONSTANT : code(slot.field().getDeclaringClass());
        return new Element(Kind.INITIAL, path, source, 1, value);
    }

    /** Ignores the order of the items, which differs between processes if they come from {@code Set.of} or {@code Map.of}. */
    private static String digest(Slot slot, Object value) {
        int sum = 0;
        for (Object item : slot.items(value)) {
            sum += checksum(slot.format().bytes(item, ValueFormat.BUILT));
        }
        return String.format(Locale.ROOT, "%08x", sum);
    }

    /** Returns the checksum of a class file. */
    private static String code(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in == null ? Element.ANY_CODE : String.format(Locale.ROOT, "%08x", checksum(in.readAllBytes()));
        } catch (IOException e) {
            return Element.ANY_CODE;
        }
    }

    private static int checksum(byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
