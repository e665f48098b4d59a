package io.quorate.spi.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads settings, and describes those that are not valid. */
class SettingsTest {
    private static Settings settings(String value) {
        return new Settings(ConfigFactory.parseString("a.b = " + value).resolve());
    }

    private static void assertRefused(String value, Function<Settings, ?> reader, String problem) {
        assertThatThrownBy(() -> reader.apply(settings(value)))
                .isInstanceOfSatisfying(SettingException.class, e -> {
                    assertThat(e.key()).isEqualTo("a.b");
                    assertThat(e.problem()).startsWith(problem);
                })
                .hasMessageStartingWith("a.b: " + problem);
    }

    @Test
    void validValuesIncludeTheLimits() {
        assertThat(settings("4KiB").bytes("a.b", 4096, 4096)).isEqualTo(4096);
        assertThat(settings("-3").count("a.b", -3, 5)).isEqualTo(-3);
        assertThat(settings("5000000000").number("a.b", 0, 5_000_000_000L)).isEqualTo(5_000_000_000L);
        assertThat(settings("2s").time("a.b", Duration.ZERO, Duration.ofSeconds(2)))
                .isEqualTo(Duration.ofSeconds(2));
        assertThat(settings("45ms").ticks("a.b", Duration.ZERO, Duration.ofSeconds(2)))
                .isEqualTo(5);
        assertThat(settings("\"[fd00::1]:7400\"").address("a.b")).isEqualTo("[fd00::1]:7400");
        assertThat(settings("log/n1").directory("a.b")).isEqualTo(Path.of("log/n1"));
    }

    @Test
    void sizesHaveTheirLargestWholeUnit() {
        Function<Settings, Long> reader = settings -> settings.bytes("a.b", 1 << 20, 3L << 40);
        assertRefused("0", reader, "this is 0B, but must be 1MiB to 3TiB");
        assertRefused(
                "1025KiB", settings -> settings.bytes("a.b", 1, 1536), "this is 1025KiB, but must be 1B to 1536B");
    }

    @Test
    void numbersOutsideTheRangeOfIntAreRefused() {
        assertRefused("4294967297", settings -> settings.count("a.b", 1, 9), "this is 4294967297, but must be 1 to 9");
    }

    @Test
    void aWholeNumberKeepsItsExactValue() {
        for (String value : List.of("2000", "\" 2000 \"", "2e3", "\"2.0E+3\"", "2000.0", "2000.000")) {
            assertThat(settings(value).count("a.b", 0, 9999)).as(value).isEqualTo(2000);
        }
        assertThat(settings("3.0").count("a.b", 0, 9)).isEqualTo(3);
        assertThat(settings("9007199254740993.0").number("a.b", 0, Long.MAX_VALUE))
                .isEqualTo(9007199254740993L);
        assertRefused(
                "9223372036854775808",
                settings -> settings.number("a.b", 0, Long.MAX_VALUE),
                "this is 9223372036854775808, but");
        assertRefused(
                "1e999999999", settings -> settings.number("a.b", 0, Long.MAX_VALUE), "this is 1E+999999999, but");
    }

    @Test
    void noFractionIsCutOff() {
        String problem = "this is not a whole number";
        for (String value : List.of("20.000", "\"2.500\"", "1.10", "0.5", "1e-999999999", "NaN", "Infinity", "5f")) {
            assertRefused(value, settings -> settings.count("a.b", 0, 99), problem);
        }
        for (String value : List.of("20.000", "1.5", "\"64.000 Bytes\"", "1.5B", "5d", "NaN")) {
            assertRefused(value, settings -> settings.bytes("a.b", 0, 99), problem);
        }
        for (String value : List.of("20.000", "1.500ms", "5.000 Millis")) {
            assertRefused(value, settings -> settings.time("a.b", Duration.ZERO, Duration.ofDays(1)), problem);
        }
        Settings fromYaml = new Settings(ConfigValueFactory.fromAnyRef(20.000).atKey("a"));
        assertThatThrownBy(() -> fromYaml.count("a", 0, 99)).hasMessageContaining(problem);
        assertThatThrownBy(() -> fromYaml.bytes("a", 0, 99)).hasMessageContaining(problem);
        assertThat(settings("1E").bytes("a.b", 0, Long.MAX_VALUE)).isEqualTo(1L << 60);
        assertThat(settings("1.5KiB").bytes("a.b", 0, 9999)).isEqualTo(1536);
        assertThat(settings("1.500s").time("a.b", Duration.ZERO, Duration.ofDays(1)))
                .hasMillis(1500);
    }

    @Test
    void durationsAreShort() {
        Function<Settings, Duration> reader =
                settings -> settings.time("a.b", Duration.ofMillis(20), Duration.ofDays(7));
        assertRefused("19ms", reader, "this is 19ms, but must be 20ms to 168h");
        assertRefused("-1m", reader, "this is -60000ms, but must be");
        assertRefused("1.5s", settings -> settings.ticks("a.b", Duration.ZERO, Duration.ofSeconds(1)), "this is 1.5s");
    }

    private static Settings text(String value) {
        return new Settings(ConfigValueFactory.fromAnyRef(value).atPath("a.b"));
    }

    @Test
    void unitsMayHaveAnySpellingWithOneMeaning() {
        for (String time :
                List.of("90 sec", "90S", "1.5min", "1m 30s", "PT1M30S", "90000MS", "'90 Seconds' ", "90000")) {
            assertThat(text(time).time("a.b", Duration.ZERO, Duration.ofDays(1)))
                    .as(time)
                    .hasSeconds(90);
        }
        Map.of("64mb", 64_000_000L, "512KB", 512_000L, "2 mib", 2L << 20, "2m", 2L << 20, "\"3 Bytes\"", 3L)
                .forEach((size, bytes) -> assertThat(text(size).bytes("a.b", 0, 1L << 40))
                        .as(size)
                        .isEqualTo(bytes));
    }

    @Test
    void unclearUnitsAreRefused() {
        for (String time : List.of("1M", "P1M", "1,5s", "1m 30", "soon", "", "P99999999999D")) {
            assertThatThrownBy(() -> text(time).time("a.b", Duration.ZERO, Duration.ofDays(1)), "%s", time)
                    .isInstanceOf(ConfigException.class);
        }
        for (String size : List.of("100Mb", "1,5GB", "3 s", "1e99999999 MB", "\"1e99999999 MB\"")) {
            assertThatThrownBy(() -> text(size).bytes("a.b", 0, 1L << 40), "%s", size)
                    .isInstanceOf(ConfigException.class);
        }
    }

    @Test
    void aDirectoryIsTheOneThatIsMeant() {
        for (String name :
                List.of("'./data'", "\u201c./data\u201d", "\"./data\"", "./data ", "./data\t", "\u00a0./data")) {
            assertThat(text(name).directory("a.b")).as(name).isEqualTo(Path.of("./data"));
        }
        assertThat(text("~/data").directory("a.b")).isEqualTo(Path.of(System.getProperty("user.home"), "data"));
        for (String name : List.of("/srv/my data", "/srv/o'brien", "/srv/a$b#1", "/srv/PROGRA~1", "/srv/100%")) {
            assertThat(text(name).directory("a.b")).isEqualTo(Path.of(name));
        }
    }

    @Test
    void anOddDirectoryIsRefusedWithTheCause() {
        Map.of(
                        "${HOME}/data", "a variable",
                        "$HOME/data", "a variable",
                        "%APPDATA%/data", "a variable",
                        "C:\temp\n1", "a control character",
                        "C:datan1", "a path of Windows",
                        "~bob/data", "home directory",
                        "'./data", "a quote",
                        "./data # the log", "a comment",
                        "file:///data", "a URL",
                        "\"\"", "there is no directory")
                .forEach((name, cause) -> assertThatThrownBy(() -> text(name).directory("a.b"), "%s", name)
                        .isInstanceOf(SettingException.class)
                        .hasMessageContaining(cause));
    }

    @Test
    void anOddDirectoryThatExistsKeepsItsLiteralName(@TempDir Path parent) throws IOException {
        for (String name : List.of("${HOME}", "data ", "C:\temp\n1")) {
            Path literal = Files.createDirectory(parent.resolve(name));
            assertThat(text(literal.toString()).directory("a.b")).isEqualTo(literal);
        }
        Path below = parent.resolve("${HOME}/n2");
        assertThat(text(below.toString()).directory("a.b")).isEqualTo(below);
    }

    @Test
    void anAbsolutePathFromAProgramIsTakenLiterally(@TempDir Path parent) {
        for (String name : List.of("$a/n1", "${a}", "run #1/n1", "~/n1", "'a'/\"b\"", "%tmp%", "a;", "a ", "a\tb")) {
            Path literal = parent.resolve(name);
            Settings settings = new Settings(ConfigFactory.parseMap(Map.of("a.b", literal.toString()), "a program"));
            assertThat(settings.directory("a.b")).isEqualTo(literal);
        }
    }

    @Test
    void aTypedPathMayBeOddOnlyInThePartThatExists(@TempDir Path parent) throws IOException {
        Path below = parent.resolve("$a/cluster/n1");
        Path file = Files.writeString(parent.resolve("n1.properties"), "a.b=" + below);
        Settings settings = new Settings(ConfigFactory.parseFile(file.toFile()));
        assertThatThrownBy(() -> settings.directory("a.b")).hasMessageContaining("a variable");
        Files.createDirectory(parent.resolve("$a"));
        assertThat(settings.directory("a.b")).isEqualTo(below);
    }

    @Test
    void addressesAndDirectoriesAreChecked() {
        assertRefused("7400", settings -> settings.address("a.b"), "'7400' is not host:port");
        assertRefused("null", settings -> settings.directory("a.b"), "there is no directory for the log");
        assertRefused("\" \"", settings -> settings.directory("a.b"), "there is no directory for the log");
        assertRefused("\"a\\u0000b\"", settings -> settings.directory("a.b"), "this is not the name of a directory");
    }
}
