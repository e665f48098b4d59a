package io.quorate.system.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A wrong change to one class, and the tests that must fail because of it.
 *
 * @param tests each of the form {@code Class}, {@code Outer.Nested}, or one of these followed by {@code #method}
 */
record Mistake(String name, String module, String className, List<String> tests, String oldText, String newText) {
    Path source() {
        return SourceFiles.in(module, className)
                .orElseThrow(() -> new IllegalArgumentException("There is no class " + className + " in " + module));
    }

    /** Returns the text of the source file with this mistake. */
    String patchedSource() throws IOException {
        String text = Files.readString(source());
        int first = text.indexOf(oldText);
        if (first < 0 || first != text.lastIndexOf(oldText)) {
            throw new IllegalArgumentException("The old text must occur exactly once in " + source() + ":\n" + oldText);
        }
        return text.replace(oldText, newText);
    }

    List<NamedTest> namedTests() {
        return tests.stream().map(test -> NamedTest.find(test, module)).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
