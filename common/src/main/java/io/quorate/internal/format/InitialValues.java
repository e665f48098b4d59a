package io.quorate.internal.format;

import io.quorate.internal.format.StateFields.Slot;
import io.quorate.internal.shape.Element;
import io.quorate.internal.shape.Element.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/** Describes the values of the fields in an empty state, on which snapshots and the beginning of the log rely. */
final class InitialValues {
    private InitialValues() {}

    /** Returns the elements for the field with a path. */
    static List<Element> of(Slot slot, StateFields fields, String field) {
        Element value = value(slot, fields, field);
        if (value.name().equals(Element.VARYING) || !hasChosenOrder(slot, fields)) {
            return List.of(value);
        }
        String order = order(slot, slot.first());
        String source = order.equals(order(slot, fields.second(slot))) ? value.name() : Element.VARYING;
        int mark = mayBeShuffled(slot, fields) ? Element.SHUFFLED : value.since();
        return List.of(value, new Element(Kind.INITIAL, value.path() + Element.ORDER, source, mark, order));
    }

    /** The hash code of an enum constant differs between processes, too. */
    private static boolean mayBeShuffled(Slot slot, StateFields fields) {
        FieldSources sources = fields.code().sources();
        boolean hasEnum = fields.formats().within(slot.type()).stream().anyMatch(Class::isEnum);
        return (fields.code().shuffles() && !sources.isListed(slot.field()))
                || (hasEnum && sources.isHashed(slot.field()));
    }

    /** Returns the element for the code that creates the state with a path. */
    static Element ofCode(StateFields fields, String state) {
        return new Element(
                Kind.INITIAL, state + Element.CODE, text(fields.code().checksum()), 1, "-");
    }

    /** A sorted group has no order of its own, and a set or a map from {@code Set.of} or {@code Map.of} has no fixed one. */
    private static boolean hasChosenOrder(Slot slot, StateFields fields) {
        if (!slot.isGroup() || slot.items(slot.first()).size() < 2) {
            return false;
        }
        return switch (Groups.family(Groups.classOf(slot.first()))) {
            case "list", "stack" -> true;
            case "set", "map", "heap" -> !fields.code().shuffles();
            default -> false;
        };
    }

    private static String order(Slot slot, Object group) {
        CRC32C sum = new CRC32C();
        slot.items(group).forEach(item -> sum.update(slot.format().bytes(item, ValueFormat.BUILT)));
        return text((int) sum.getValue());
    }

    private static String text(int checksum) {
        return String.format(Locale.ROOT, "%08x", checksum);
    }

    private static Element value(Slot slot, StateFields fields, String field) {
        String path = field + Element.INITIAL;
        String value = digest(slot, slot.first());
        if (!value.equals(digest(slot, fields.second(slot)))) {
            return new Element(Kind.INITIAL, path, Element.VARYING, 1, "-");
        }
        boolean isConstant = Modifier.isFinal(slot.field().getModifiers())
                && !slot.isGroup()
                && fields.formats().within(slot.type()).stream().noneMatch(fields.formats()::isMutable);
        String source = isConstant ? Element.CONSTANT : code(slot.field().getDeclaringClass());
        boolean isFromOutside = !isConstant && fields.code().sources().isFromOutside(slot.field());
        return new Element(Kind.INITIAL, path, source, isFromOutside ? Element.FROM_OUTSIDE : 1, value);
    }

    /** Ignores the order of the items, which differs between processes if they come from {@code Set.of} or {@code Map.of}. */
    private static String digest(Slot slot, Object value) {
        int sum = 0;
        for (Object item : slot.items(value)) {
            sum += checksum(slot.format().bytes(item, ValueFormat.BUILT));
        }
        return text(sum);
    }

    /** Returns the checksum of a class file. */
    private static String code(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in == null ? Element.ANY_CODE : text(checksum(in.readAllBytes()));
        } catch (IOException e) {
            return Element.ANY_CODE;
        }
    }

    static int checksum(byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
