package io.quorate.internal.format;

import io.quorate.internal.shape.Element;
import io.quorate.internal.shape.Element.Kind;
import io.quorate.internal.shape.Shape;
import io.quorate.spi.MalformedException;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies one encoded value of another release without the components that this release lacks. A component has no length, so
 * only the shape of the writer tells where it ends. The formats then read the copy as strictly as any other data.
 */
final class Trimming {
    private static final String MAPPING = "mapping to ";
    /** The groups in which two equal items, or keys, become one. */
    private static final Set<String> KEYED = Set.of("set", "sorted-set", "map", "sorted-map");

    private static final ValueFormat BYTES = BasicFormat.of(byte[].class).orElseThrow();
    private static final Map<String, ValueFormat> BUILT_IN = new HashMap<>();

    static {
        BasicFormat.types()
                .forEach(type ->
                        BUILT_IN.put(type.getSimpleName(), BasicFormat.of(type).orElseThrow()));
        // Each of these is one small number.
        List.of("DayOfWeek", "Month", "Unit").forEach(name -> BUILT_IN.put(name, BUILT_IN.get("char")));
    }

    private final Shape writer;
    private final RequestFormats reader;
    private final String machine;
    private final byte[] bytes;
    private final WireInput in;
    private final WireOutput out = new WireOutput(ValueFormat.MAX_BYTES);
    private final Map<String, DescribedType> parsed = new HashMap<>();

    /** False within a component that the reader lacks. */
    private boolean isKept = true;

    private long keys;

    /**
     * Copies a value.
     *
     * @param machine the beginning of the paths in the state machine to which the value belongs
     * @param type the type of the value in the shape of the writer
     * @throws MalformedException if the bytes do not fit that shape, or if the copy would need a constant or a class that the
     *     reader lacks
     */
    Trimming(Shape writer, RequestFormats reader, String machine, String type, byte[] bytes) {
        this.writer = writer;
        this.reader = reader;
        this.machine = machine;
        this.bytes = bytes;
        this.in = new WireInput(bytes);
        value(type(type), ValueFormat.BUILT);
        in.end();
    }

    /** Returns the copy. */
    byte[] bytes() {
        return out.toBytes();
    }

    /** Returns the number of items in all sets and maps of the copy. */
    long keys() {
        return keys;
    }

    private DescribedType type(String text) {
        return parsed.computeIfAbsent(text, DescribedType::parse);
    }

    private void value(DescribedType type, int level) {
        if (type.meaning().isEmpty()) {
            builtIn(type.label());
        } else if (type.meaning().equals("bytes")) {
            copy(BYTES);
        } else if (type.meaning().equals("any") || isPlainClass(type)) {
            any(type, level);
        } else if (Character.isDigit(type.meaning().charAt(0))) {
            ofClass(type, level);
        } else {
            group(type, level);
        }
    }

    /** Such a value begins with the number of its own class, like that of an interface. */
    private boolean isPlainClass(DescribedType type) {
        return writer.at(machine + type.meaning())
                .filter(one -> one.type().equals(Element.PLAIN_CLASS))
                .isPresent();
    }

    private void builtIn(String name) {
        copy(Optional.ofNullable(BUILT_IN.get(name)).orElseThrow(() -> unknown("the type " + name)));
    }

    private void copy(ValueFormat format) {
        int begin = bytes.length - in.remaining();
        format.read(in, 0);
        if (isKept) {
            out.raw(Arrays.copyOfRange(bytes, begin, bytes.length - in.remaining()));
        }
    }

    private int copy(int number) {
        if (isKept) {
            out.number(number);
        }
        return number;
    }

    /** Returns -1 for null. Each part needs at least one byte. */
    private int parts() {
        return in.number(in.remaining()) - 1;
    }

    private void group(DescribedType type, int level) {
        if (type.arguments().isEmpty()) {
            throw unknown("the type " + type.label());
        }
        int count = parts();
        copy(count + 1);
        keys += isKept && KEYED.contains(type.meaning()) ? Math.max(0, count) : 0;
        for (int i = 0; i < count; i++) {
            for (DescribedType half : type.arguments()) { // An entry of a map has two.
                value(half, ValueFormat.below(level));
            }
        }
    }

    private void any(DescribedType type, int level) {
        int number = copy(in.number(Integer.MAX_VALUE));
        Optional<ValueFormat> builtIn = reader.numbered(machine + number).flatMap(BasicFormat::of);
        if (builtIn.isPresent() && described(machine + number).type().equals("record")) {
            copy(builtIn.get()); // The shape cannot tell it from a record without components.
        } else if (number != 0) {
            String name = described(machine + number).name();
            if (isKept && reader.shape().at(machine + number).isEmpty()) {
                throw unknown("the class " + name + " of " + type.label());
            }
            ofClass(new DescribedType(name, String.valueOf(number), List.of()), ValueFormat.below(level));
        }
    }

    /** The codec of a command does not apply where the command is a value. The shape then lists its members. */
    private void ofClass(DescribedType type, int level) {
        String path = machine + type.meaning();
        String form = described(path).type();
        Optional<Kind> members = writer.at(path + ".1").map(Element::kind);
        if (form.startsWith(MAPPING)) {
            value(type(form.substring(MAPPING.length())), ValueFormat.below(level));
        } else if (form.equals("enum") || members.equals(Optional.of(Kind.CONSTANT))) {
            constant(type, path);
        } else if (form.equals("record") || form.equals(Element.PLAIN_CLASS) || members.isPresent()) {
            components(type, path, level);
        } else {
            copy(BYTES);
        }
    }

    private void constant(DescribedType type, String path) {
        int position = copy(in.number(Integer.MAX_VALUE));
        if (isKept && position > 0 && !isKnown(path, position)) {
            throw unknown("the constant " + described(path + "." + position).name() + " of " + type.label());
        }
    }

    private void components(DescribedType type, String path, int level) {
        int count = parts();
        int known = count;
        while (known > 0 && !isKnown(path, known)) {
            known--;
        }
        copy(known + 1);
        boolean wasKept = isKept;
        for (int position = 1; position <= count; position++) {
            isKept = wasKept && position <= known;
            value(type(described(path + "." + position).type()).within(type), ValueFormat.below(level));
        }
        isKept = wasKept;
    }

    private boolean isKnown(String owner, int position) {
        return reader.shape().at(owner + "." + position).isPresent();
    }

    private Element described(String path) {
        return writer.at(path)
                .orElseThrow(() -> new MalformedException("the types of the node lack " + ForeignText.cut(path)));
    }

    private static MalformedException unknown(String subject) {
        return new MalformedException("this release lacks " + ForeignText.cut(subject));
    }
}
