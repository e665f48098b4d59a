package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.ConfigFactory;
import io.quorate.api.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The places and the order of problems in values with environment variables. */
class PlacesTest extends ConfCase {
    private static final String MISTAKES = withLines("first = 1", "second = a${PATH}b", "third = ${PATH}b", "last = 4");

    private List<String> places(ConfigurationException failure) {
        return failure.problems().stream()
                .map(problem -> plain(problem.where().orElseThrow()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1.conf", "dc-1,rack-2.conf"})
    void inAFile(String name) throws IOException {
        Path file = Files.writeString(directory.resolve(name), MISTAKES);

        ConfigurationException failure = catchThrowableOfType(
                ConfigurationException.class,
                () -> builder().start(file, Sum.MACHINE).close());

        assertThat(places(failure)).containsExactly(name + ": 8", name + ": 9", name + ": 10", name + ": 11");
    }

    @Test
    void inATextOfAProgram() {
        ConfigurationException failure = catchThrowableOfType(
                ConfigurationException.class,
                () -> builder()
                        .start(ConfigFactory.parseString(MISTAKES), Sum.MACHINE)
                        .close());

        assertThat(places(failure)).containsExactly("String: 8", "String: 9", "String: 10", "String: 11");
    }

    @Test
    void aValueThatIsOnlyAVariableHasNoLine() {
        assertThat(places(failure(withLines("first = ${PATH}")))).containsExactly("env variables");
    }

    @Test
    void aVariableWithoutAValueIsReportedAlone() {
        assertThat(places(failure(withLines("first = 1", "second = a${NO_SUCH_VARIABLE}"))))
                .containsExactly("n1.conf: 9");
    }

    @Test
    void aValueFromTwoFilesStillNamesBoth() throws IOException {
        Files.writeString(directory.resolve("site.conf"), "zone = a");

        assertThat(places(failure(withLines("first = ${zone}${PATH}b") + "include \"site.conf\"")))
                .singleElement()
                .asString()
                .contains("site.conf: 1", "n1.conf: 8");
    }
}
