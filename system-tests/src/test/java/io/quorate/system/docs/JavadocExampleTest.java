package io.quorate.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Repository;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the example that opens the Javadoc of the API, as a cluster of one node. */
@Tag("slow")
class JavadocExampleTest {
    private static final Path PAGE = Repository.ROOT.resolve("api/src/main/java/io/quorate/api/package-info.java");
    private static final Pattern CODE = Pattern.compile("<pre>\\{@code\n(.*?)}</pre>", Pattern.DOTALL);

    @TempDir
    Path directory;

    @Test
    void theCounterAddsAndAnswers() throws IOException, ReflectiveOperationException {
        List<String> blocks = CODE.matcher(Repository.read(PAGE).replaceAll("(?m)^ \\* ?", ""))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).hasSize(2);
        // The members are a parameter, so the example does not compile if its own addresses remain.
        String use = blocks.get(1)
                .replaceFirst("var members = .*", "")
                .replace("Path.of(\"data\")", "data")
                .replace("long sum =", "return");
        Path counter = Files.writeString(directory.resolve("Counter.java"), "import io.quorate.api.*;" + blocks.get(0));
        Path node = Files.writeString(directory.resolve("Node.java"), """
                import io.quorate.Quorate;
                public class Node {
                    public static long run(java.util.Map<String, String> members, java.nio.file.Path data) {
                """ + use + "}}");
        TutorialBuild.compile(List.of(counter, node), directory);

        URL[] path = {directory.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
            Object sum = loader.loadClass("Node")
                    .getMethod("run", Map.class, Path.class)
                    .invoke(null, Map.of("n1", FreePorts.address()), directory.resolve("data"));
            assertThat(sum).isEqualTo(2L);
        }
    }
}
