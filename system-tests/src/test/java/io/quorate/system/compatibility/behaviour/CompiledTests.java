package io.quorate.system.compatibility.behaviour;

import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import io.quorate.system.compatibility.programs.PublishedTypes;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Compiles test classes with the classes that they use, and learns from the compiler which names of Quorate they need.
 * The imports would not tell, because a test also reaches the package-private names of its own package.
 */
final class CompiledTests {
    private final Path sources;
    private final Set<String> published;

    /** For each top-level class among the sources, the others that it uses. */
    private final Map<String, Set<String>> helpers = new HashMap<>();

    /** For each top-level class among the sources, the unpublished types and members that it uses itself. */
    private final Map<String, Set<String>> unpublished = new HashMap<>();

    /** Takes the root of the test sources, and the binary names of the published types. */
    CompiledTests(Path sources, Set<String> published) {
        this.sources = sources;
        this.published = published;
    }

    void compile(List<String> tests, List<Path> classPath, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(sources));
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(Files.createDirectories(classes)));
            StringWriter errors = new StringWriter();
            JavacTask task = (JavacTask) compiler.getTask(
                    errors,
                    files,
                    null,
                    List.of("-proc:none", "-parameters", "-g"),
                    null,
                    files.getJavaFileObjectsFromPaths(
                            tests.stream().map(this::fileOf).toList()));
            task.addTaskListener(new Uses(task));
            if (!task.call()) {
                throw new IOException("The tests in " + sources + " do not compile. If a library is missing, add it to"
                        + " system-tests/pom.xml, or list the test as left out.\n" + errors);
            }
        }
    }

    /** Returns the unpublished names that a compiled test needs, itself or through its helper classes. */
    SortedSet<String> unpublishedNames(String test) {
        SortedSet<String> names = new TreeSet<>();
        List<String> reached = new ArrayList<>(List.of(test));
        for (int i = 0; i < reached.size(); i++) {
            names.addAll(unpublished.get(reached.get(i)));
            helpers.get(reached.get(i)).stream()
                    .filter(helper -> !reached.contains(helper))
                    .forEach(reached::add);
        }
        return names;
    }

    private Path fileOf(String topLevelClass) {
        return sources.resolve(topLevelClass.replace('.', '/') + ".java");
    }

    /** Visits each top-level class after the compiler has resolved its names, and before it inlines constants. */
    private final class Uses extends TreePathScanner<Void, String> implements TaskListener {
        private final JavacTask task;
        private final Trees trees;

        Uses(JavacTask task) {
            this.task = task;
            this.trees = Trees.instance(task);
        }

        @Override
        public void finished(TaskEvent event) {
            if (event.getKind() == TaskEvent.Kind.ANALYZE) {
                String user = event.getTypeElement().getQualifiedName().toString();
                helpers.put(user, new HashSet<>());
                unpublished.put(user, new HashSet<>());
                scan(trees.getPath(event.getTypeElement()), user);
            }
        }

        @Override
        public Void scan(Tree tree, String user) {
            if (tree != null) {
                Element used = trees.getElement(new TreePath(getCurrentPath(), tree));
                if (used instanceof TypeElement type) {
                    note(user, type, type);
                } else if (used != null && used.getEnclosingElement() instanceof TypeElement owner) {
                    note(user, owner, used);
                }
            }
            return super.scan(tree, user);
        }

        private void note(String user, TypeElement type, Element used) {
            String name = task.getElements().getBinaryName(type).toString();
            String topLevel = name.replaceAll("\\$.*", "");
            if (!name.startsWith("io.quorate.")) {
                return;
            }
            if (Files.exists(fileOf(topLevel))) {
                helpers.get(user).add(topLevel);
            } else if (!name.startsWith("io.quorate.examples.") && !isPublished(name, used)) {
                unpublished.get(user).add(used instanceof TypeElement ? name : name + "." + used.getSimpleName());
            }
        }

        /** The owner of a member does not count: a published type may inherit the member from an unpublished one. */
        private boolean isPublished(String type, Element used) {
            if (used instanceof TypeElement) {
                return published.contains(type);
            }
            Set<Modifier> modifiers = used.getModifiers();
            String member = used.getSimpleName().toString();
            return (modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.PROTECTED))
                    && !PublishedTypes.isForCli(type, member);
        }
    }
}
