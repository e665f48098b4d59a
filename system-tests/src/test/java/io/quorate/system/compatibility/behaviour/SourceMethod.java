package io.quorate.system.compatibility.behaviour;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A method in the source of a test, with its expectations as texts without layout and comments.
 *
 * @param file the name of the file, without {@code .java}
 * @param test whether JUnit runs the method. Otherwise it is a helper
 */
record SourceMethod(String file, String name, boolean test, List<String> expectations) {
    private static final Pattern ASSERTION = Pattern.compile("assert[A-Z].*|fail");
    private static final Pattern TEST = Pattern.compile("@(\\w*Test|TestFactory|TestTemplate)\\b.*");
    private static final Pattern ROWS = Pattern.compile("@(Value|Csv|Enum)Source\\b.*");
    private static final Set<String> DESCRIPTIONS = Set.of("as", "describedAs", "withFailMessage");

    /** Parses Java files. They need not compile against the present build. Disabled tests are left out. */
    static List<SourceMethod> in(List<Path> files) throws IOException {
        List<SourceMethod> methods = new ArrayList<>();
        if (files.isEmpty()) {
            return methods;
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            for (CompilationUnitTree unit : task.parse()) {
                new Reader(unit).addTo(methods);
            }
        }
        return methods;
    }

    /** Returns the name by which {@link Expectations#FILE} lists this method. */
    String id() {
        return file + "#" + name;
    }

    /** Finds the expectations of one file. */
    private static final class Reader {
        private final CompilationUnitTree unit;
        private final Set<String> assertingHelpers = new HashSet<>();
        private final Set<String> providers = new HashSet<>();
        private final List<VariableTree> fields;

        Reader(CompilationUnitTree unit) {
            this.unit = unit;
            this.fields = all(ClassTree.class, unit).stream()
                    .flatMap(type -> type.getMembers().stream())
                    .filter(VariableTree.class::isInstance)
                    .map(VariableTree.class::cast)
                    .toList();
            for (MethodTree method : all(MethodTree.class, unit)) {
                for (AnnotationTree annotation : method.getModifiers().getAnnotations()) {
                    if (annotation.toString().startsWith("@MethodSource")) {
                        if (annotation.getArguments().isEmpty()) {
                            providers.add(method.getName().toString());
                        }
                        all(LiteralTree.class, annotation).forEach(name -> providers.add("" + name.getValue()));
                    }
                }
            }
        }

        /** Follows the calls from helper to helper. */
        private void findAssertingHelpers() {
            List<MethodTree> methods = all(MethodTree.class, unit);
            for (int known = -1; known < assertingHelpers.size(); ) {
                known = assertingHelpers.size();
                methods.stream()
                        .filter(method -> all(MethodInvocationTree.class, method).stream()
                                .anyMatch(call -> isAssertion(call) || callsAssertingHelper(call)))
                        .forEach(method -> assertingHelpers.add(method.getName().toString()));
            }
        }

        void addTo(List<SourceMethod> methods) {
            findAssertingHelpers();
            String file = Path.of(unit.getSourceFile().toUri()).getFileName().toString();
            List<MethodTree> disabled = all(ClassTree.class, unit).stream()
                    .filter(type -> isDisabled(type.getModifiers()))
                    .flatMap(type -> all(MethodTree.class, type).stream())
                    .toList();
            for (MethodTree method : all(MethodTree.class, unit)) {
                if (!disabled.contains(method) && !isDisabled(method.getModifiers())) {
                    methods.add(new SourceMethod(
                            file.replace(".java", ""),
                            method.getName().toString(),
                            isTest(method),
                            expectations(method)));
                }
            }
        }

        private List<String> expectations(MethodTree method) {
            List<String> found = new ArrayList<>();
            method.getModifiers().getAnnotations().stream()
                    .filter(annotation -> ROWS.matcher(text(annotation)).matches())
                    .flatMap(annotation -> all(LiteralTree.class, annotation).stream())
                    .flatMap(rows -> String.valueOf(rows.getValue()).lines())
                    .forEach(row -> found.add("the row [" + row.strip().replaceAll("\\s+", " ") + "]"));
            boolean provider = providers.contains(method.getName().toString()) && !isTest(method);
            Set<Tree> links = new HashSet<>();
            Set<String> names = new HashSet<>();
            for (MethodInvocationTree call : all(MethodInvocationTree.class, method)) {
                List<MethodInvocationTree> chain = chain(call);
                if (links.add(call) && chain.stream().anyMatch(this::asserts)) {
                    links.addAll(chain);
                    found.add(withoutDescriptions(chain));
                    all(IdentifierTree.class, call).forEach(name -> names.add(name.toString()));
                } else if (provider) {
                    call.getArguments().stream()
                            .filter(row -> all(MethodInvocationTree.class, row).size() <= 1)
                            .forEach(row -> found.add("the argument [" + text(row) + "]"));
                }
            }
            found.addAll(constants(method, names));
            return found;
        }

        /** Describes the fields and the local variables with these names that are initialized with literals. */
        private List<String> constants(MethodTree method, Set<String> names) {
            return Stream.concat(fields.stream(), all(VariableTree.class, method).stream())
                    .filter(variable -> names.contains(variable.getName().toString()))
                    .filter(variable -> isConstant(variable.getInitializer()))
                    .map(variable -> variable.getName() + " = " + text(variable.getInitializer()) + ";")
                    .toList();
        }

        /** The call of a helper that asserts is an expectation if it passes a literal. */
        private boolean asserts(MethodInvocationTree call) {
            return isAssertion(call)
                    || (callsAssertingHelper(call)
                            && !all(LiteralTree.class, call).isEmpty());
        }

        private boolean callsAssertingHelper(MethodInvocationTree call) {
            return call.getMethodSelect() instanceof IdentifierTree && assertingHelpers.contains(nameOf(call));
        }
    }

    private static boolean isAssertion(MethodInvocationTree call) {
        return ASSERTION.matcher(nameOf(call)).matches();
    }

    /** Accepts literals, and what is computed from them alone, such as {@code List.of(1, 2)}. */
    private static boolean isConstant(ExpressionTree value) {
        return value != null
                && !all(LiteralTree.class, value).isEmpty()
                && all(MethodInvocationTree.class, value).stream()
                        .allMatch(call -> chain(call).size() == 1)
                && all(IdentifierTree.class, value).stream()
                        .allMatch(name -> Character.isUpperCase(name.getName().charAt(0)));
    }

    private static boolean isTest(MethodTree method) {
        return method.getModifiers().getAnnotations().stream()
                .anyMatch(annotation -> TEST.matcher(text(annotation)).matches());
    }

    private static boolean isDisabled(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream()
                .anyMatch(
                        annotation -> annotation.getAnnotationType().toString().matches("(.*\\.)?Disabled"));
    }

    /** Returns the calls of {@code a().b().c()} from left to right. */
    private static List<MethodInvocationTree> chain(MethodInvocationTree last) {
        List<MethodInvocationTree> chain = new ArrayList<>(List.of(last));
        while (chain.get(0).getMethodSelect() instanceof MemberSelectTree select
                && select.getExpression() instanceof MethodInvocationTree earlier) {
            chain.add(0, earlier);
        }
        return chain;
    }

    private static String withoutDescriptions(List<MethodInvocationTree> chain) {
        return text(chain.get(0))
                + chain.stream()
                        .skip(1)
                        .filter(call -> !DESCRIPTIONS.contains(nameOf(call)))
                        .map(call -> "." + nameOf(call) + "(" + text(call.getArguments()) + ")")
                        .collect(Collectors.joining());
    }

    private static String nameOf(MethodInvocationTree call) {
        return call.getMethodSelect() instanceof MemberSelectTree select
                ? select.getIdentifier().toString()
                : call.getMethodSelect().toString();
    }

    /** The compiler prints a tree without comments, and escapes the line breaks of literals. */
    private static String text(Object tree) {
        return tree.toString().replaceAll("\\R\\s*", " ");
    }

    /** Returns the nodes of a type in a tree, outer ones first. */
    private static <T> List<T> all(Class<T> type, Tree root) {
        List<T> found = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                if (type.isInstance(tree)) {
                    found.add(type.cast(tree));
                }
                return super.scan(tree, null);
            }
        }.scan(root, null);
        return found;
    }
}
