package io.quorate.system.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** A Maven project file as it is written, without its parent and its profiles. */
public final class Pom {
    private final Path file;
    private final Element project;

    private Pom(Path file, Element project) {
        this.file = file;
        this.project = project;
    }

    public static Pom read(Path file) throws IOException {
        try {
            return new Pom(
                    file,
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(file.toFile())
                            .getDocumentElement());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " is not a project file", e);
        }
    }

    public Path directory() {
        return file.getParent();
    }

    public String artifactId() {
        return texts(project, "artifactId").get(0);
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
