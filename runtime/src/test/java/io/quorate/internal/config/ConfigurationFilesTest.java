package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading of files, and the complete error message. */
class ConfigurationFilesTest extends ConfCase {
    @Test
    void theMessageListsEverythingInTheOrderOfTheFile() {
        String text = withLines("protocol = rafft", "transport-none { keep-alive = fast, bnd = x }", "node = n2");
        assertThat(plain(failure(text).getMessage())).isEqualTo("""
                        Configuration is not usable (4 problems):
                          - quorate.protocol: no protocol is named 'rafft'; did you mean 'raft', from \
                        io.quorate:quorate-protocol-raft? (on the class path: needy, solo)
                              at n1.conf: 8
                          - quorate.transport-none.bnd: unknown setting; did you mean 'bind'?
                              at n1.conf: 9
                          - quorate.transport-none.keep-alive: 'fast' is not a duration; write for instance 1s
                              at n1.conf: 9
                          - quorate.node: 'n2' is not among the members: n1; a node that joins later needs its own address, for instance address = "10.0.0.4:7400"
                              at n1.conf: 10""");
    }

    @Test
    void aFileThatCannotBeUnderstoodSaysWhere() {
        assertProblems(
                "quorate {\n members { n1 = 10.0.0.1:7400 }\n}",
                "this is not valid HOCON: look for a missing or extra '=', comma, quote or bracket in this line or above. An"
                        + " address, and other text with special characters, needs double quotes\n"
                        + "    at n1.conf: 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            n1.conf       | a {~  password hunter2~}
            n1.conf       | db { pasword "hunter2" }
            n1.conf       | db.url "postgres://app:hunter2@db/x"
            n1.json       | {"db": {"pwd": hunter2}}
            n1.conf       | a {~  password hunter2~~  # a comment~}
            n1.conf       | a { user = u, password = x$hunter2 }
            n1.conf       | password = x,hunter2~b = 1
            n1.conf       | password =~  "x"$hunter2 hunter2
            n1.conf       | passwords = [~  x~  y, hunter2 { ]
            n1.conf       | a { password = x${hunter2} }
            n1.conf       | password hunter2.. = 1
            n1.conf       | a = x {~  password = hunter2~}
            n1.conf       | b = x ${a}~a.password = hunter2
            n1.conf       | a {~  b = ${HOME~  password = hunter2~}
            n1.conf       | a {~  ${b = 1~  password = hunter2~}
            n1.json       | {"user": "u", "password": hunter2}
            n1.json       | {"password":~ hunter2}
            n1.json       | {"password" "hunter2"}
            n1.properties | a=b~password=hunter2\\u
            n1.yml        | a:~  password: x~  - hunter2
            """)
    void aSyntaxErrorHasFileAndLineButNoPassword(String name, String text) throws IOException {
        Path broken = Files.writeString(directory.resolve(name), text.replace('~', '\n'));
        for (Path file : List.of(broken, Files.writeString(directory.resolve("top"), "include \"" + name + "\""))) {
            assertThatThrownBy(() -> Quorate.read(file))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageFindingMatch(name + ": \\d")
                    .satisfies(e -> assertThat(Throwables.getStackTrace(e)).doesNotContain("unter2"));
        }
    }

    @Test
    void aPasswordInAnotherLineDoesNotHideTheNameOfAReference() {
        assertThat(problems("password = x\na = ${NOBODY_SET_THIS}").get(0)).contains("set NOBODY_SET_THIS");
    }

    @Test
    void aReferenceToNothingSaysWhere() {
        assertProblems(
                withLines("cluster = ${NOBODY_SET_THIS}"),
                "${NOBODY_SET_THIS} has no value: set NOBODY_SET_THIS in this file, or as an environment variable\n    at n1.conf: 8");
    }

    @Test
    void optionalReferencesSeeTheEnvironment() {
        String name = System.getenv().keySet().stream()
                .filter(key -> key.matches("[A-Z]+"))
                .findFirst()
                .orElseThrow();
        start(withLines("storage-memory.directory = ${?" + name + "}", "cluster = ${?NOBODY_SET_THIS}"))
                .close();
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> Quorate.read(directory.resolve("none.conf")))
                .hasMessage("Configuration is not usable (1 problem):\n  - there is no such file\n      at "
                        + directory.resolve("none.conf"));
        assertThatThrownBy(() -> Quorate.read(directory))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("this is not a file");
    }

    @Test
    void onlyFilesCanBeIncluded() throws IOException {
        Files.writeString(directory.resolve("common.conf"), "quorate.cluster = shared");
        for (String common : List.of("\"common.conf\"", "file(\"common.conf\")", "required(\"common.conf\")")) {
            assertThat(Quorate.read(file("include " + common)).getString("quorate.cluster"))
                    .isEqualTo("shared");
        }
        for (String other : List.of(
                "url(\"http://127.0.0.1:1/x.conf\")",
                "\"http://127.0.0.1:1/x.conf\"",
                "url(\"file:" + directory.resolve("common.conf") + "\")",
                "classpath(\"reference.conf\")",
                "\"reference.conf\"",
                "\"missing.conf\"",
                "file(\"missing.conf\")",
                "required(\"missing.conf\")")) {
            assertThatThrownBy(() -> Quorate.read(file("include " + other)))
                    .as(other)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("cannot include \"");
        }
    }

    @Test
    void aMemberListedTwiceIsFound() {
        String twice = ": n2 is listed twice; list every member once, with its own name\n    at n1.conf: ";
        assertProblems(
                withLines("members { n2 = \"b:2\"", "n3 = \"c:3\", n2 = \"d:4\" }"), "quorate.members.n2" + twice + 9);
        assertProblems(
                withLines("members { \"n2\" : \"b:2\" }", "members.n2 = \"d:4\""), "quorate.members.n2" + twice + 9);
        start(withLines("members { n2 = \"b:2\" }", "members.n2 = ${?NOBODY_SET_THIS}"))
                .close();
        start(withLines("members { n2 = \"b:2\" } # n2 = was here before")).close();
    }

    @Test
    void theNameOfAMemberWithinAValueIsNoRepetition() {
        for (String members : List.of(
                "n2 = \"n2:7400\"",
                "\"n2\" : \"n2:7400\", n3 = \"db.n3:7400\"",
                "2 = \"10.0.0.2:7400\"",
                "n2 = n2\":7400\"",
                "n2 = \"\"\"n2:7400\"\"\"")) {
            assertThat(builder().check(Quorate.read(file(withLines("members { " + members + " }")))))
                    .as(members)
                    .isEmpty();
        }
        assertThat(problems(withLines("members { n2 = \"n2:1\" # n2 = ${?A} \"", "n2 = \"n2:2\" }")))
                .singleElement()
                .asString()
                .contains("n2 is listed twice");
    }

    @Test
    void checkingStartsNothing() {
        NoTransport transport = new NoTransport();
        plugins.set(1, FakePlugin.none(transport));
        assertThat(builder().check(Quorate.read(file(withLines())))).isEmpty();
        assertThat(builder().check(Quorate.read(file(withLines("nod = n1"))))).hasSize(1);
        assertThat(transport.self).isEmpty();
    }

    @Test
    void aConfigurationWithoutAFileHasPlacesOfItsOwn() {
        assertThatThrownBy(() -> builder().start(ConfigFactory.parseString(withLines("node = n2")), Sum.MACHINE))
                .hasMessageEndingWith(
                        "'n2' is not among the members: n1; a node that joins later needs its own address, for instance address = \"10.0.0.4:7400\"\n      at String: 8");
        assertThatThrownBy(() -> builder().start(ConfigFactory.empty(), Sum.MACHINE))
                .isInstanceOf(ConfigurationException.class);
    }

    @Test
    void whatAProgramLoadedItselfIsTakenToo() {
        builder()
                .start(ConfigFactory.parseString(withLines()).withFallback(ConfigFactory.load()), Sum.MACHINE)
                .close();
    }
}
