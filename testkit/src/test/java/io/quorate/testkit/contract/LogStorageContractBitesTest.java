package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.spi.LogStorage;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

/** Each test of the contract fails for a storage with the matching flaw. */
final class LogStorageContractBitesTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @EnumSource(StorageFlaw.class)
    @Tag("mutant")
    void theClauseCatchesTheFlaw(StorageFlaw flaw) throws IOException, NoSuchMethodException {
        Files.writeString(root.resolve("flaw"), flaw.name());
        Flawed contract = new Flawed();
        contract.root = root;
        Method clause = LogStorageContract.class.getMethod(flaw.clause());
        Throwable caught = catchThrowable(() -> clause.invoke(contract));
        assertThat(caught)
                .as("what %s says of a storage that %s", flaw.clause(), flaw)
                .isInstanceOf(InvocationTargetException.class);
        if (caught.getCause() instanceof TestAbortedException skipped && !Linux.isThisSystem()) {
            throw skipped;
        }
        assertThat(caught.getCause()).as("the clause is not skipped").isNotInstanceOf(TestAbortedException.class);
        assertThat(caught.getCause().getMessage().length())
                .as("the characters of the verdict, which shows only the first difference")
                .isLessThan(1000);
        assertThat(caught.getCause().getMessage())
                .as("the verdict names the checked value")
                .doesNotMatch("(?is)\\s*expect.*");
    }

    /** Reads its flaw from a file, because one test runs the storage in another process. */
    static final class Flawed extends LogStorageContract {
        @Override
        protected LogStorage open(Path directory) {
            try {
                String flaw = Files.readString(directory.resolveSibling("flaw"));
                return new ToyStorage(directory, Optional.of(StorageFlaw.valueOf(flaw)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void everyClauseHasAFlawThatItCatches() {
        List<String> clauses = Arrays.stream(LogStorageContract.class.getMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .toList();
        assertThat(Arrays.stream(StorageFlaw.values()).map(StorageFlaw::clause)).containsAll(clauses);
    }
}
