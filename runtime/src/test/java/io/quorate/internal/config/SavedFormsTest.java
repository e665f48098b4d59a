package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.quorate.Quorate;
import io.quorate.api.ConfigurationException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as editors save them: encodings, line ends, other formats, and includes. */
class SavedFormsTest extends ConfCase {
    private Path save(String name, String text, String encoding) throws IOException {
        return Files.write(directory.resolve(name), text.getBytes(Charset.forName(encoding)));
    }

    private Path save(String name, String text) throws IOException {
        return save(name, text, "UTF-8");
    }

    private static void assertRefused(Path file, String... parts) {
        assertThatThrownBy(() -> Quorate.read(file))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(parts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void everyEncodingAndLineEndGivesTheSameSettings(String encoding) throws IOException {
        Map<String, String> files = Map.of(
                "a.conf", "# first\nquorate.cluster = z\u00fcrich\nquorate.node = n1\n",
                "a.json", "{\"quorate\": {\n\"cluster\": \"z\u00fcrich\",\n\"node\": \"n1\"}}\n",
                "a.properties", "quorate.cluster=z\u00fcrich\nquorate.node=n1\n");
        for (Map.Entry<String, String> file : files.entrySet()) {
            for (String mark : encoding.equals("UTF-8") ? List.of("", "\ufeff") : List.of("\ufeff")) {
                for (String end : List.of("\n", "\r\n", "\r")) {
                    Path saved = save(file.getKey(), mark + file.getValue().replace("\n", end), encoding);
                    assertThat(Quorate.read(saved).root().unwrapped())
                            .isEqualTo(Map.of("quorate", Map.of("cluster", "z\u00fcrich", "node", "n1")));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.conf", "a.json", "a.properties"})
    void anUnmarkedEncodingAndCtrlZAreRefused(String name) throws IOException {
        String text = name.endsWith("json") ? "{\"a\":\n1}" : "a=1\nb=2";
        for (String encoding : List.of("UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
            assertRefused(save(name, text, encoding), "need a byte order mark", name + ": 1");
        }
        assertRefused(save(name, text + "\u001a"), "Ctrl-Z", name + ": 2");
    }

    @Test
    void joinedFilesMayEachHaveAMark() throws IOException {
        assertThat(Quorate.read(save("a.properties", "\ufeffa=1\r\n\ufeffb=2\r\n"))
                        .root())
                .containsOnlyKeys("a", "b");
    }

    @Test
    void aProblemInAPropertiesFileHasItsLine() throws IOException {
        Path file = save(
                "a.properties", "quorate.sessions.max=1\r\nquorate.sessions.max = x\r\nquorate.sessions.max-bytes=1M");
        assertThat(builder().check(Quorate.read(file)))
                .anySatisfy(problem ->
                        assertThat(plain(problem)).contains("sessions.max: 'x'").endsWith("a.properties: 2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorate.members.n1=b:2                      | true
            quorate.members.n1 : b:2                    | true
            quorate.members.\\~  n1 b:2                  | true
            quorate.members.n11=b:2                     | false
            !quorate.members.n1=b:2                     | false
            other=\\~quorate.members.n1=b:2              | false
            """)
    void aMemberListedTwiceInAPropertiesFileIsFound(String lines, boolean isTwice) throws IOException {
        Path file = save("a.properties", "quorate.node=n1\nquorate.members.n1=a:1\n" + lines.replace('~', '\n'));

        assertThat(plain(builder().check(Quorate.read(file))).contains("n1 is listed twice"))
                .isEqualTo(isTwice);
    }

    @Test
    void aFileInUtf16HasTheSameChecksAndPlaces() throws IOException {
        Path twice = save("n1.conf", withLines("members.n1 = \"b:2\""), "UTF-16");
        assertThat(plain(builder().check(Quorate.read(twice)))).contains("n1 is listed twice", "at n1.conf: 8");
        assertRefused(save("n1.conf", "a = 1\nb = c:1", "UTF-16"), "double quotes", "n1.conf: 2");
        assertRefused(save("n1.conf", "a = 1\npassword = hun$ter2", "UTF-16"), "not valid HOCON", "n1.conf: 2");
    }

    @Test
    void bytesThatAreNotUtf8KeepTheirMeaning() throws IOException {
        String text = withLines("# Gr\u00f6\u00dfe", "cluster = z\u00fcrich") + "shop.name = caf\u00e9";
        Config config = Quorate.read(save("n1.conf", text, "windows-1252"));
        assertThat(config.getString("quorate.cluster")).isEqualTo("z\ufffdrich");
        assertThat(plain(builder().risks(config)))
                .contains("quorate.cluster: this contains bytes that are not", "n1.conf: 9")
                .contains("shop.name: this contains bytes that are not", "n1.conf: 11");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.yml        | cluster: c~members:~  - a:1    | not valid HOCON (only the suffixes
            a.PROPERTIES | a=b:1                          | .properties, in lower case
            a.conf       | a {~ b { c = d~}~              | a.conf: 4
            a.conf       | a {~}}~                        | a.conf: 2
            a.conf       | a {~ b = "c~}~                 | a.conf: 2
            a.conf       | <?xml version="1.0"?>          | not valid HOCON
            a.conf       | a = x { b = 1 }                | joined with a text
            a.json       | {"a": 1,~}                     | not valid JSON
            a.properties | a=C:\\users                    | write / or \\\\ in a path
            a.properties | #\\u~a=\\\\u\\u00fc~b=C:\\users | a.properties: 3
            a.conf       | include "a"                    | includes itself
            """)
    void theCauseIsNamed(String name, String text, String cause) throws IOException {
        assertRefused(save(name, text.replace('~', '\n')), cause, name);
    }

    @Test
    void aSuffixSelectsNoOtherSyntaxForValidHocon() throws IOException {
        assertThat(Quorate.read(save("a.yaml", "a { b = 1 }")).getInt("a.b")).isEqualTo(1);
        assertThat(Quorate.read(save("b.PROPERTIES", "a { b = 1 }")).getInt("a.b"))
                .isEqualTo(1);
    }

    @Test
    void aMissingSectionIsTheOnlyProblem() {
        assertThat(problems("cluster = a\nnode = n1"))
                .singleElement()
                .asString()
                .contains("into quorate { ... }");
        assertThat(problems("Quorate.node = n1")).singleElement().asString().contains("one named 'Quorate'");
    }

    @Test
    void anIncludeNeedsNoSuffixAndMayHaveAnotherEncoding() throws IOException {
        Files.createDirectory(directory.resolve("common"));
        save("common.conf", "a = conf\ninclude \"common/inner\"", "UTF-16");
        save("common.properties", "a=properties\nb=properties");
        save("common/inner.json", "{\"c\": \"json\"}");
        assertThat(Quorate.read(file("include \"common\"")).root().unwrapped())
                .isEqualTo(Map.of("a", "conf", "b", "properties", "c", "json"));
    }

    @Test
    void theSizeAndTheDepthAreLimited() throws IOException {
        assertThat(Quorate.read(file("#".repeat(ConfigurationText.MAX_BYTES))).isEmpty())
                .isTrue();
        assertRefused(file("#".repeat(ConfigurationText.MAX_BYTES + 1)), "larger than 1 MiB");
        save("half.conf", "#".repeat(ConfigurationText.MAX_BYTES / 2));
        assertRefused(file("include \"half\"\ninclude \"half\""), "larger than 1 MiB");
        assertRefused(file("a = " + "[".repeat(100_000)), "nested too deeply");
    }

    @Test
    void aFileInAJarIsReadWithItsIncludes() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(directory.resolve("app.jar"), Map.of("create", "true"))) {
            Files.writeString(jar.getPath("/common.conf"), "b = 2");
            Path file = Files.writeString(jar.getPath("/app.conf"), "a = 1\ninclude \"common.conf\"");

            assertThat(Quorate.read(file).root().unwrapped()).isEqualTo(Map.of("a", 1, "b", 2));
            assertRefused(jar.getPath("/missing.conf"), "there is no such file");
            assertRefused(Files.writeString(jar.getPath("/broken.conf"), "a = 1\nb = }"), "broken.conf: 2");
        }
    }
}
