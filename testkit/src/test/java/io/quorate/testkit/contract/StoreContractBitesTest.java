package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Store;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

/** Each test of the contract fails for a store with the matching flaw, and for the right reason. */
final class StoreContractBitesTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @EnumSource(StoreFlaw.class)
    @Tag("mutant")
    void theClauseCatchesTheFlaw(StoreFlaw flaw) throws IOException, NoSuchMethodException {
        Files.writeString(root.resolve(ToyStoreContractTest.FLAW), flaw.name());
        StoreContract<?> contract = new ToyStoreContractTest();
        contract.root = root;
        contract.triesEveryStep = true;
        Method clause = StoreContract.class.getMethod(flaw.clause);
        Throwable caught = catchThrowable(() -> clause.invoke(contract));
        assertThat(caught)
                .as("what %s says of a store that %s", flaw.clause, flaw)
                .isInstanceOf(InvocationTargetException.class);
        if (caught.getCause() instanceof TestAbortedException skipped) {
            throw skipped;
        }
        assertThat(caught.getCause().toString()).contains(flaw.verdict).hasSizeLessThan(1000);
    }

    /** {@code DataInputStream} throws such an exception for a shortened file. */
    @Test
    void aRefusalNeedsNoMessageIfItsClassNamesTheCause() {
        assertThatCode(() -> damageAStoreThatRefusesWith(new EOFException())).doesNotThrowAnyException();
    }

    private void damageAStoreThatRefusesWith(IOException refusal) throws Exception {
        StoreContract<?> contract = new ToyStoreContractTest() {
            @Override
            protected Store<ToyStore.Table> open(Path directory) throws IOException {
                try {
                    return super.open(directory);
                } catch (IOException e) {
                    throw refusal;
                }
            }
        };
        contract.root = root;
        contract.triesEveryStep = false;
        contract.aClosedStoreWithDamagedFilesHasAWholeCommitOrRefuses();
    }

    @Test
    void everyClauseHasAFlawThatItCatches() {
        List<String> clauses = Arrays.stream(StoreContract.class.getMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .toList();
        assertThat(Arrays.stream(StoreFlaw.values()).map(flaw -> flaw.clause)).hasSameElementsAs(clauses);
    }
}
