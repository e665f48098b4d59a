package io.quorate.system.compatibility.programs;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;

/**
 * The names that the user documents of one commit show.
 *
 * <ul>
 *   <li><em>Pages</em> are all Markdown files except those for contributors and the release notes. Only their code
 *       spans, code blocks and link targets count.
 *   <li><em>Examples</em> are the Java and Kotlin files under {@code examples}, and those that a page links to or quotes.
 *   <li>The testkit's first Javadoc page <em>offers</em> the types and packages in its table.
 * </ul>
 */
final class Manual {
    private static final Pattern NO_PAGE =
            Pattern.compile("(ARCHITECTURE|CONTRIBUTING|CHANGELOG)\\.md|docs/(internals|releases)/.*");
    private static final String TESTKIT_PAGE = "testkit/src/main/java/io/quorate/testkit/package-info.java";

    private static final Pattern WORD = Pattern.compile("(\\w+)");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?((?:[a-z]\\w*\\.)+[A-Z]\\w*)");
    private static final Pattern QUOTE = Pattern.compile("<!-- source: ([^\\s#]+)");
    private static final Pattern OFFER = Pattern.compile("<td>[^<]*\\{@link ([\\w.]+)}");

    private final Path root;
    private final Set<Path> examples = new HashSet<>();
    private final Set<String> wordsOfPages = new HashSet<>();
    private final Set<String> wordsOfExamples = new HashSet<>();
    private final Set<String> imported = new HashSet<>();
    private final Set<String> offered = new HashSet<>();
    private final HiddenNames hidden = new HiddenNames();

    /** Reads the documents below the top directory of a checkout. */
    Manual(Path root) throws IOException {
        this.root = root;
        for (Path file : sources(root)) {
            String name = root.relativize(file).toString().replace('\\', '/');
            if (name.endsWith(".md") && !NO_PAGE.matcher(name).matches()) {
                Parser.builder().build().parse(Repository.read(file)).accept(new Page(file));
            } else if (name.startsWith("examples/")) {
                addExample(file);
            } else if (name.equals(TESTKIT_PAGE)) {
                offered.addAll(find(OFFER, Repository.read(file)));
            } else if (name.matches(".*src/main/java/.*\\.java")) {
                hidden.read(name.replaceAll(".*src/main/java/|\\.java$", "").replace('/', '.'), Repository.read(file));
            }
        }
        for (Path example : examples) {
            String text = Repository.read(example);
            wordsOfExamples.addAll(find(WORD, text));
            imported.addAll(find(IMPORT, text));
        }
    }

    /** Reads the documents of a release, which it unpacks into an empty directory. */
    static Manual of(Baseline release, Path directory) throws IOException {
        release.unpack(directory);
        return new Manual(directory);
    }

    /** Returns whether a page names a top-level type, an example imports it, or the testkit offers it. */
    boolean showsType(String name) {
        return wordsOfPages.contains(name.substring(name.lastIndexOf('.') + 1))
                || imported.contains(name)
                || offers(name);
    }

    /** Returns whether a page or an example names a member or nested type. An offered type shows all of them. */
    boolean showsMember(Class<?> owner, String name) {
        return wordsOfPages.contains(name)
                || wordsOfExamples.contains(name)
                || offers(owner.getNestHost().getName());
    }

    HiddenNames hidden() {
        return hidden;
    }

    private boolean offers(String type) {
        return offered.contains(type) || offered.contains(type.substring(0, type.lastIndexOf('.')));
    }

    private void addExample(Path file) {
        if (file.toString().endsWith(".java") || file.toString().endsWith(".kt")) {
            examples.add(file.normalize());
        }
    }

    /** Lists the files below a directory, without hidden ones and the output of builds. */
    private static List<Path> sources(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> children = Files.list(directory)) {
            for (Path child : children.toList()) {
                if (!child.getFileName().toString().matches("\\..*|target|node_modules")) {
                    files.addAll(Files.isDirectory(child) ? sources(child) : List.of(child));
                }
            }
        }
        return files;
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private final class Page extends AbstractVisitor {
        private final Path file;

        Page(Path file) {
            this.file = file;
        }

        @Override
        public void visit(Code span) {
            wordsOfPages.addAll(find(WORD, span.getLiteral()));
        }

        @Override
        public void visit(FencedCodeBlock block) {
            wordsOfPages.addAll(find(WORD, block.getLiteral()));
        }

        @Override
        public void visit(IndentedCodeBlock block) {
            wordsOfPages.addAll(find(WORD, block.getLiteral()));
        }

        @Override
        public void visit(Link link) {
            wordsOfPages.addAll(find(WORD, link.getDestination()));
            if (!link.getDestination().contains(":")) {
                addExample(file.resolveSibling(link.getDestination().replaceAll("#.*", "")));
            }
            visitChildren(link);
        }

        @Override
        public void visit(HtmlBlock comment) {
            find(QUOTE, comment.getLiteral()).forEach(source -> addExample(root.resolve(source)));
        }
    }
}
