package io.quorate.system.compatibility.programs;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The types and members that are public only for Quorate's other packages, and whose Javadoc has the tag {@code hidden}. */
final class HiddenNames {
    private static final Pattern DECLARATION = Pattern.compile("@hidden\\b.*?\\*/([^{;=]*)", Pattern.DOTALL);
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|enum|interface|record) (\\w+)");
    private static final Pattern METHOD = Pattern.compile("(\\w+)\\((.*)\\)", Pattern.DOTALL);

    /** Each entry has the top-level type, a name, and the simple names of any parameter types: {@code a.B#m(List,int)}. */
    private final Set<String> names = new HashSet<>();

    /** Reads the source of a top-level type, because class files have no Javadoc. */
    void read(String type, String source) {
        DECLARATION.matcher(source).results().forEach(found -> names.add(type + "#" + nameIn(found.group(1))));
    }

    boolean contains(Class<?> type) {
        return names.contains(type.getNestHost().getName() + "#" + type.getSimpleName());
    }

    boolean contains(Member member) {
        Class<?> owner = member.getDeclaringClass();
        String name = member instanceof Constructor ? owner.getSimpleName() : member.getName();
        if (member instanceof Executable method) {
            name += parameters(Stream.of(method.getParameterTypes()).map(Class::getSimpleName));
        }
        return names.contains(owner.getNestHost().getName() + "#" + name);
    }

    private static String nameIn(String declaration) {
        String erased = declaration.strip();
        while (erased.matches("(?s).*<[^<>]*>.*")) {
            erased = erased.replaceAll("<[^<>]*>", "");
        }
        Matcher type = TYPE.matcher(erased);
        if (type.find()) {
            return type.group(1);
        }
        Matcher method = METHOD.matcher(erased);
        if (method.find()) {
            return method.group(1)
                    + parameters(Stream.of(method.group(2).replace("...", "[]").split(",", -1))
                            .map(parameter -> parameter.strip().replaceAll("^[\\w.]*\\.|\\s.*", "")));
        }
        // A compact constructor has no parameters to match, and must not be taken for its record.
        return erased.matches("public \\w+") ? "" : erased.replaceAll("(?s).*\\s", "");
    }

    private static String parameters(Stream<String> types) {
        return types.collect(joining(",", "(", ")"));
    }
}
