package io.quorate.internal.format;

import io.quorate.internal.shape.Element;
import io.quorate.internal.shape.Shape;
import io.quorate.spi.wire.WireInput;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads what {@link Formats} has written, without the classes of the application. A record becomes a map, a group a list, an
 * entry of a map a list of two, and the value of a codec its bytes. Data that does not fit causes a runtime exception.
 *
 * @param machine the beginning of all paths in the shape: empty, or the numbers of parts
 */
record ShapeReader(Shape shape, String machine, WireInput in) {
    private static final String MAPPING = "mapping to ";
    private static final String OPTIONAL = "optional";
    private static final Map<String, ValueFormat> BASIC = BasicFormat.types().stream()
            .collect(Collectors.toMap(
                    type -> type == byte[].class ? "bytes" : type.getSimpleName(),
                    type -> BasicFormat.of(type).orElseThrow()));

    Object read(ShapeType type, int level) {
        if (BASIC.containsKey(type.meaning())) {
            return BASIC.get(type.meaning()).read(in, level);
        }
        if (type.isClass() && element(type.meaning()).type().startsWith(MAPPING)) {
            String stored = element(type.meaning()).type().substring(MAPPING.length());
            return read(type.resolve(stored), ValueFormat.below(level));
        }
        int head = in.number(Integer.MAX_VALUE);
        if (head == 0) {
            return null;
        }
        return isPlainClass(type) ? readExactly(head, level) : readRest(type, head, level);
    }

    private boolean isPlainClass(ShapeType type) {
        return type.isClass() && element(type.meaning()).type().equals(Element.PLAIN_CLASS);
    }

    /** Reads the value that follows the number of its class. */
    private Object readExactly(int number, int level) {
        ShapeType type = ShapeType.ofClass(number);
        int below = ValueFormat.below(level);
        return isPlainClass(type) ? ofClass(type, in.number(Integer.MAX_VALUE), below) : read(type, below);
    }

    /** The head is the number of a class, the position of a constant, or a count plus 1. */
    private Object readRest(ShapeType type, int head, int level) {
        return switch (type.meaning()) {
            case "DayOfWeek" -> DayOfWeek.of(head);
            case "Month" -> Month.of(head);
            case "Unit" -> Map.of();
            case "any" -> Map.of(element(Integer.toString(head)).name(), readExactly(head, level));
            case OPTIONAL -> head == 1 ? null : read(type.arguments().get(0), ValueFormat.below(level));
            default ->
                type.isClass()
                        ? ofClass(type, head, level)
                        : items(type.arguments(), head - 1, ValueFormat.below(level));
        };
    }

    private List<Object> items(List<ShapeType> types, int count, int level) {
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Object first = read(types.get(0), level);
            items.add(types.size() == 1 ? first : Arrays.asList(first, read(types.get(1), level)));
        }
        return items;
    }

    /** The members decide, because the codec of a command does not apply where that command is a value. */
    private Object ofClass(ShapeType type, int head, int level) {
        Optional<Element> first = member(type, 1);
        if (first.isEmpty() && element(type.meaning()).type().equals("codec")) {
            return in.raw(head - 1);
        }
        if (first.isPresent() && first.get().kind() == Element.Kind.CONSTANT) {
            return member(type, head).orElseThrow().name();
        }
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 1; i < head || member(type, i).isPresent(); i++) {
            Element component = member(type, i).orElseThrow();
            ShapeType own = type.resolve(component.type());
            values.put(component.name(), i < head ? read(own, ValueFormat.below(level)) : absent(own));
        }
        return values;
    }

    private static Object absent(ShapeType type) {
        if (BASIC.containsKey(type.meaning())) {
            return BASIC.get(type.meaning()).absent();
        }
        boolean isNull = type.isClass()
                || type.arguments().isEmpty()
                || List.of(ShapeType.ARRAY, OPTIONAL).contains(type.meaning());
        return isNull ? null : List.of();
    }

    private Optional<Element> member(ShapeType type, int position) {
        return shape.at(machine + type.meaning() + "." + position);
    }

    private Element element(String number) {
        return shape.at(machine + number).orElseThrow();
    }
}
