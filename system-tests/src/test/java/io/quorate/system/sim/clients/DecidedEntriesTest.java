package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.DecidedEntry;
import io.quorate.api.EntryKind;
import io.quorate.api.Outcome;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.clients.ClientFailoverTest.Write;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code Replica.decided} returns an empty list only if the entry was not decided before the call. */
class DecidedEntriesTest {
    private SimulatedService service;
    private SimCluster cluster;

    private void start(Protocols protocol) {
        service = new SimulatedService(SimSetup.of(protocol.factory(), 1));
        cluster = service.cluster;
    }

    private CompletableFuture<Long> propose(String node) {
        return service.replica(node)
                .propose(new Write("a"))
                .thenApply(outcome -> ((Outcome.Decided<String>) outcome).index());
    }

    private long write(String node) {
        return service.await(propose(node));
    }

    private CompletableFuture<List<DecidedEntry>> decided(String node, long from) {
        return cluster.replica(node).orElseThrow().decided(from, 1);
    }

    @ParameterizedTest
    @EnumSource
    void everyReplicaReturnsAWriteThatAnyReplicaHasAcknowledged(Protocols protocol) {
        start(protocol);
        for (String writer : cluster.names()) {
            for (String reader : cluster.names()) {
                CompletableFuture<Long> index = propose(writer);
                List<DecidedEntry> found = service.await(index.thenCompose(written -> decided(reader, written)));

                assertThat(found)
                        .as("at %s, after a write at %s", reader, writer)
                        .first()
                        .returns(index.join(), DecidedEntry::index)
                        .returns(EntryKind.COMMAND, DecidedEntry::kind);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theAnswerBeyondTheEndOfTheLogIsEmpty(Protocols protocol) {
        start(protocol);
        long index = write("n1");

        cluster.names()
                .forEach(node ->
                        assertThat(service.await(decided(node, index + 100))).isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void aReplicaWithoutAQuorumReturnsItsEntriesButNoEmptyAnswer(Protocols protocol) {
        start(protocol);
        String alone = service.leader();
        long known = write(alone);
        cluster.isolate(alone);
        String other = cluster.others(alone).get(0);
        cluster.runFor(5_000);
        long missed = write(other);

        assertThat(service.await(decided(alone, known))).isNotEmpty();
        CompletableFuture<List<DecidedEntry>> unknown = decided(alone, missed);
        service.until(unknown::isDone);
        assertThat(unknown)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(IllegalStateException.class)
                .withMessageContaining("cannot tell if entry " + missed + " is decided");
    }
}
