package io.quorate.storage.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.SnapshotStore.Draft;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormatSymbols;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first release wrote the numbers in file names with the digits of the default locale. */
final class LocalizedNamesTest {
    private static final int ENTRIES = 3;
    private static final String SEGMENT = "segment-0000000001.log";

    @TempDir
    Path directory;

    private FileLogStorage storage() {
        return new FileLogStorage(new FileSettings(directory, FileSettings.MIN_SEGMENT, 0, false));
    }

    @BeforeEach
    void writeSegmentsAndASnapshot() throws IOException {
        try (FileLogStorage storage = storage()) {
            storage.recover();
            storage.write(LogWrite.of(Cell.IDENTITY, new byte[] {7}));
            for (int index = 1; index <= ENTRIES; index++) {
                storage.write(LogWriteOf.entries(index, "x".repeat((int) FileSettings.MIN_SEGMENT / 2)));
            }
            Draft draft = storage.snapshots().begin(new Mark(2, 1));
            draft.write(ByteBuffer.allocate(10));
            draft.publish();
        }
    }

    /** Without these defaults, no test would notice code that depends on them. The root pom.xml sets them. */
    @Test
    void theTestsRunUnderUnusualDefaults() {
        assertThat(DecimalFormatSymbols.getInstance(Locale.getDefault()).getZeroDigit())
                .isNotEqualTo('0');
        assertThat("I".toLowerCase(Locale.getDefault())).isNotEqualTo("i");
        assertThat(Charset.defaultCharset()).isNotEqualTo(UTF_8);
        assertThat(ZoneId.systemDefault().getRules().getOffset(Instant.EPOCH)).isNotEqualTo(ZoneOffset.UTC);
    }

    @Test
    void newFilesHaveAsciiNames() throws IOException {
        assertThat(names()).contains(SEGMENT, "snapshot-0000000000000000002.snap");
    }

    /** The zeros of Arabic, Persian, Devanagari, Bengali, Tibetan and Burmese. */
    @ParameterizedTest
    @ValueSource(chars = {'\u0660', '\u06f0', '\u0966', '\u09e6', '\u0f20', '\u1040'})
    void aDirectoryWithOtherDigitsOpensWhole(char zero) throws IOException {
        List<String> ascii = names();
        for (String name : ascii) {
            Files.move(directory.resolve(name), localized(name, zero));
        }
        List<String> localized = names();

        LogInspection inspection = LogInspection.of(new RealDisk(directory));
        assertThat(inspection.problem()).isEmpty();
        assertThat(inspection.report()).contains("ends at index " + ENTRIES, "snapshot   index 2");
        try (FileLogStorage storage = storage()) {
            assertThat(storage.peekIdentity()).contains(new byte[] {7});
            assertThat(names()).isEqualTo(localized).isNotEqualTo(ascii);
            assertThat(storage.recover().log().last()).isEqualTo(ENTRIES);
            assertThat(storage.snapshots().list()).hasSize(1);
        }
        assertThat(names()).isEqualTo(ascii);
    }

    @Test
    void aStartContinuesARenamingThatACrashHasInterrupted() throws IOException {
        Files.move(directory.resolve("segment-0000000002.log"), localized("segment-0000000002.log", '\u0660'));
        try (FileLogStorage storage = storage()) {
            assertThat(storage.recover().log().last()).isEqualTo(ENTRIES);
        }
    }

    @Test
    void aFileIsNotReplacedByOneWithTheSameNumberInOtherDigits() throws IOException {
        byte[] segment = Files.readAllBytes(directory.resolve(SEGMENT));
        Path twin = Files.writeString(localized(SEGMENT, '\u0660'), "another file");
        try (FileLogStorage storage = storage()) {
            assertThatThrownBy(storage::recover).hasMessageContaining("does not belong to a Quorate log");
        }
        assertThat(twin).exists();
        assertThat(directory.resolve(SEGMENT)).hasBinaryContent(segment);
    }

    /** Goes through a URI, so that the name is UTF-8 whatever the locale of the operating system is. */
    private Path localized(String name, char zero) {
        StringBuilder text = new StringBuilder();
        name.chars().forEach(c -> text.append((char) (Character.isDigit(c) ? c - '0' + zero : c)));
        return Path.of(URI.create(directory.toUri() + URLEncoder.encode(text.toString(), UTF_8)));
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
