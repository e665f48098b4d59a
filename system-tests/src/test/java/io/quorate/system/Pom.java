package io.quorate.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** A Maven project file as it is written, without its parent and its profiles. */
public final class Pom {
    /** A declared dependency. */
    public record Dependency(String groupId, String artifactId, String scope, boolean optional) {}

    private final Path file;
    private final Element project;

    private Pom(Path file, Element project) {
        this.file = file;
        this.project = project;
    }

    public static Pom read(Path file) throws IOException {
        try (InputStream text = Files.newInputStream(file)) {
            return new Pom(
                    file,
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(text)
                            .getDocumentElement());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " is not a project file", e);
        }
    }

    public Path directory() {
        return file.getParent();
    }

    public String artifactId() {
        return text("artifactId").orElseThrow();
    }

    /** Returns the text of the first element with a path such as {@code properties/module.name}. */
    public Optional<String> text(String path) {
        return text(project, path);
    }

    public List<Dependency> dependencies() {
        return elements(project, "dependencies/dependency").stream()
                .map(dependency -> new Dependency(
                        text(dependency, "groupId").orElseThrow(),
                        text(dependency, "artifactId").orElseThrow(),
                        text(dependency, "scope").orElse("compile"),
                        text(dependency, "optional").map(Boolean::parseBoolean).orElse(false)))
                .toList();
    }

    /** Returns the modules of this project at any depth. */
    public List<Pom> modules() throws IOException {
        List<Pom> modules = new ArrayList<>();
        for (String name : texts(project, "modules/module")) {
            Pom module = read(directory().resolve(name).resolve("pom.xml"));
            modules.add(module);
            modules.addAll(module.modules());
        }
        return modules;
    }

    /** Returns the artifacts that the BOM among the modules lists, or none if there is no BOM. */
    public List<String> published() throws IOException {
        return modules().stream()
                .filter(module -> module.artifactId().equals("quorate-bom"))
                .flatMap(bom -> texts(bom.project, "dependencyManagement/dependencies/dependency/artifactId").stream())
                .toList();
    }

    private static Optional<String> text(Element parent, String path) {
        return texts(parent, path).stream().findFirst();
    }

    private static List<String> texts(Element parent, String path) {
        return elements(parent, path).stream()
                .map(element -> element.getTextContent().strip())
                .toList();
    }

    private static List<Element> elements(Element parent, String path) {
        String[] steps = path.split("/", 2);
        List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getTagName().equals(steps[0])) {
                found.addAll(steps.length == 1 ? List.of(child) : elements(child, steps[1]));
            }
        }
        return found;
    }
}
