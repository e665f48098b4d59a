package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import io.quorate.testkit.internal.verdict.Verdicts;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

/** Each test of the contract fails for a transport with the matching flaw. */
final class TransportContractBitesTest {
    @ParameterizedTest
    @EnumSource(TransportFlaw.class)
    @Tag("mutant")
    void theClauseCatchesTheFlaw(TransportFlaw flaw) throws NoSuchMethodException {
        Flawed contract = new Flawed(flaw);
        Method clause = TransportContract.class.getMethod(flaw.clause());
        Throwable caught = catchThrowable(() -> run(contract, clause));
        assertThat(caught)
                .as("what %s says of a transport that %s", flaw.clause(), flaw)
                .isNotNull();
        assertThat(caught).isNotInstanceOfAny(ReflectiveOperationException.class, TestAbortedException.class);
        Verdicts.assertShort(flaw.clause(), caught);
    }

    /** {@code TransportMutantsTest} covers the clauses about visitors. */
    @Test
    void everyClauseHasAFlawThatItCatches() {
        List<String> clauses = Arrays.stream(TransportContract.class.getMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .filter(name -> Arrays.stream(VisitContract.class.getMethods())
                        .noneMatch(visit -> visit.getName().equals(name)))
                .toList();
        assertThat(Arrays.stream(TransportFlaw.values()).map(TransportFlaw::clause))
                .containsAll(clauses);
    }

    @Test
    void aClosedPortWithAnotherExceptionSkipsTheClauseWithAdvice() throws NoSuchMethodException {
        Method clause = TransportContract.class.getMethod("aClosedPortIsReportedAsRefused");
        assertThat(catchThrowable(() -> run(new Flawed(TransportFlaw.PROBES_FOR_EVER), clause)))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageContainingAll("ConnectException", "election timeout");
        assertThat(catchThrowable(() -> run(new Flawed(TransportFlaw.PROBES_ANY_CLUSTER), clause)))
                .isNull();
    }

    private static void run(TransportContract contract, Method clause) throws Throwable {
        try {
            contract.startTwoNodes();
            clause.invoke(contract);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } finally {
            closeWhatOpens(contract);
        }
    }

    private static void closeWhatOpens(TransportContract contract) throws IOException {
        try {
            contract.closeAll();
        } catch (IllegalStateException e) {
            // This transport has the flaw that it cannot be closed twice.
        }
    }

    private static final class Flawed extends TransportContract {
        private final MemoryNetwork network = new MemoryNetwork();
        private final TransportFlaw flaw;

        private Flawed(TransportFlaw flaw) {
            this.flaw = flaw;
        }

        @Override
        protected Transport transport() {
            return new MemoryTransport(network, Optional.of(flaw));
        }

        @Override
        protected Optional<Dialer> dialer() {
            return Optional.empty();
        }

        @Override
        protected int maxFrameBytes() {
            return MemoryTransport.MAX_FRAME_BYTES;
        }

        @Override
        protected long maxWaitingBytes() {
            return 2 * MemoryTransport.MAX_WAITING_BYTES;
        }

        @Override
        protected Duration patience() {
            return Duration.ofMillis(500);
        }
    }
}
