package io.quorate.system.mutants;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A test class, or one of its methods, that a mistake names. */
record NamedTest(Path source, Optional<String> nestedClass, Optional<String> method) {
    private static final Pattern FORM = Pattern.compile("(\\w+)(?:\\.(\\w+))?(?:#(\\w+))?");

    static NamedTest find(String name, String module) {
        Matcher parts = FORM.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + name + "' does not have the form Class[.Nested][#method]");
        }
        Path source = SourceFiles.nearest(module, parts.group(1))
                .orElseThrow(() -> new IllegalArgumentException("There is no test " + name));
        return new NamedTest(source, Optional.ofNullable(parts.group(2)), Optional.ofNullable(parts.group(3)));
    }

    String module() {
        return SourceFiles.moduleOf(source);
    }

    /** Returns the name by which a class loader knows the class. */
    String binaryName() {
        return SourceFiles.qualifiedName(source)
                + nestedClass.map(nested -> "$" + nested).orElse("");
    }
}
