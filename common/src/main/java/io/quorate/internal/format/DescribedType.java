package io.quorate.internal.format;

import io.quorate.spi.MalformedException;
import io.quorate.spi.logging.ForeignText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A type as {@link ShapeBuilder} describes it, such as {@code TreeMap#sorted-map<String, Account#20[]>}.
 *
 * @param label the name in the source code
 * @param meaning the text after {@code #}; empty for a built-in type, and {@link #ARRAY} for an array
 * @param arguments the type arguments, or the type of an array's items
 */
record DescribedType(String label, String meaning, List<DescribedType> arguments) {
    static final String ARRAY = "array";

    private static final String PARAMETER = "parameter-";
    private static final Pattern NAME = Pattern.compile("([^#<>, \\[]++)#?+([^<>, \\[]*+)");

    /**
     * Reads a description.
     *
     * @throws MalformedException if the text describes no type
     */
    static DescribedType parse(String text) {
        Parser parser = new Parser(text);
        DescribedType type = parser.type(0);
        parser.require(parser.at == text.length());
        return type;
    }

    /** Replaces the type parameters in the type of a component by the arguments of its record. */
    DescribedType within(DescribedType owner) {
        for (int i = 0; i < owner.arguments.size(); i++) {
            if (meaning.equals(PARAMETER + (i + 1))) {
                return owner.arguments.get(i);
            }
        }
        return arguments.isEmpty() || owner.arguments.isEmpty()
                ? this
                : new DescribedType(
                        label,
                        meaning,
                        arguments.stream().map(one -> one.within(owner)).toList());
    }

    private static final class Parser {
        private final String text;
        private int at;

        Parser(String text) {
            this.text = text;
        }

        DescribedType type(int level) {
            Matcher name = NAME.matcher(text).region(at, text.length());
            require(name.lookingAt() && level < ValueFormat.MAX_LEVELS);
            at = name.end();
            List<DescribedType> arguments = new ArrayList<>();
            if (takes("<")) {
                do {
                    arguments.add(type(level + 1));
                } while (takes(", "));
                require(takes(">"));
            }
            DescribedType type = new DescribedType(name.group(1), name.group(2), arguments);
            for (int depth = level; takes("[]"); depth++) {
                require(depth < ValueFormat.MAX_LEVELS);
                type = new DescribedType(type.label + "[]", ARRAY, List.of(type));
            }
            return type;
        }

        private boolean takes(String mark) {
            boolean isNext = text.startsWith(mark, at);
            at += isNext ? mark.length() : 0;
            return isNext;
        }

        void require(boolean holds) {
            if (!holds) {
                throw new MalformedException("this text describes no type: " + ForeignText.cut(text));
            }
        }
    }
}
