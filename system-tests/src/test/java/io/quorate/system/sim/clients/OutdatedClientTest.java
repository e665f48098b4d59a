package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.internal.messages.ClientFrame;
import io.quorate.internal.messages.FramePart;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.internal.messages.RemoteRequest.Cancel;
import io.quorate.spi.Reception;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.spi.support.Ticks;
import io.quorate.spi.wire.WireOutput;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node refuses a client that lacks a notice before its greeting, as those before release 0.6.0 do. */
class OutdatedClientTest {
    private static final List<Cancel> ALL_NOTICES =
            List.of(Cancel.NEWER_CLIENT, Cancel.READS_DESCENT, Cancel.SENDS_PIECES);

    static final class Tally {
        long count;
    }

    record Add() implements Command<Tally, Long> {
        @Override
        public Long apply(Tally tally, Context context) {
            return ++tally.count;
        }
    }

    private static final StateMachine<Tally> MACHINE =
            StateMachine.of(Tally::new).command(1, Add.class);

    private SimCluster cluster;
    /** The notices that the nodes get before each greeting, each in its own frame. */
    private List<Cancel> notices = ALL_NOTICES;

    private final class Rewriting implements Reception {
        private final Reception real;

        Rewriting(Reception real) {
            this.real = real;
        }

        @Override
        public Optional<String> refusal(Visitor visitor) {
            return real.refusal(visitor);
        }

        @Override
        public void asked(Visitor visitor, ByteBuffer frame) {
            List<FramePart> parts = visitor.isClient() ? ClientFrame.read(frame.duplicate()) : List.of();
            if (parts.containsAll(ALL_NOTICES)) {
                notices.forEach(notice -> pass(visitor, notice));
                pass(visitor, (RemoteRequest.Greet) parts.get(ALL_NOTICES.size()));
            } else {
                real.asked(visitor, frame);
            }
        }

        private void pass(Visitor visitor, RemoteRequest request) {
            WireOutput out = new WireOutput(RemoteLimits.FRAME_BYTES).number(RemoteCodec.MESSAGES);
            RemoteCodec.REQUESTS.write(request, out);
            real.asked(visitor, ByteBuffer.wrap(out.toBytes()));
        }

        @Override
        public void left(Visitor visitor) {
            real.left(visitor);
        }
    }

    private Transport rewriting(Transport real) {
        return (Transport) Proxy.newProxyInstance(
                Transport.class.getClassLoader(),
                new Class<?>[] {Transport.class},
                (self, method, values) -> values != null && values[0] instanceof Reception reception
                        ? method.invoke(real, new Rewriting(reception))
                        : method.invoke(real, values));
    }

    @BeforeEach
    void start() {
        SimWorld world = SimWorld.of(SimSetup.of(Quorate.with().protocol("raft"), 1), MACHINE);
        world.atSetUp = node -> node.around = this::rewriting;
        cluster = new SimCluster(world);
        cluster.runFor(3_000);
    }

    private SimClient<Tally> connect() {
        return new SimClient<>(cluster, MACHINE, List.of("n1"), Ticks.ofMillis(5_000));
    }

    private Outcome<Long> add(Client<Tally> client) {
        CompletableFuture<Outcome<Long>> outcome = client.propose(new Add());
        assertThat(cluster.runUntil(outcome::isDone, 10_000)).isTrue();
        return outcome.join();
    }

    private Health health() {
        return cluster.replicaStatus("n1").orElseThrow().health();
    }

    @ParameterizedTest
    @CsvSource({"0, 0.2.0", "1, 0.3.0", "2, 0.4.0 or 0.5.0"})
    void bothSidesNameBothReleasesAndNothingIsWritten(int count, String release) throws IOException {
        notices = ALL_NOTICES.subList(0, count);
        long decided = cluster.decided();
        String reason = "the client runs release " + release + " of Quorate, which is too old for n1 with release "
                + Release.PRESENT.version() + ": upgrade the client";

        Outcome<Long> outcome = add(connect().client());

        assertThat(outcome).isInstanceOf(Outcome.Dropped.class).asString().contains(reason);
        assertThat(cluster.decided()).isEqualTo(decided);
        assertThat(health().state()).isEqualTo(Health.State.SERVING);
        assertThat(health().detail()).contains(reason);
        assertThat(SimOperator.at(cluster, "n1").status().status().health()).isEqualTo(health());
    }

    @Test
    void theNoteLastsWhileTheClientReconnectsAndEndsAMinuteLater() {
        notices = List.of();
        SimClient<Tally> process = connect();
        cluster.runFor(1_000);

        assertThat(cluster.runUntil(() -> health().equals(Health.SERVING), 150_000))
                .isFalse();
        process.kill();

        assertThat(cluster.runUntil(() -> health().equals(Health.SERVING), 61_000))
                .isTrue();
    }

    @Test
    void aClientWithAllNoticesIsServedInAnyOrderAndFraming() {
        notices = List.of(Cancel.SENDS_PIECES, Cancel.READS_DESCENT, Cancel.NEWER_CLIENT);
        SimClient<Tally> process = connect();
        assertThat(add(process.client()).orThrow()).isEqualTo(1);

        notices = ALL_NOTICES;
        process.breakConnection();

        assertThat(add(process.client()).orThrow()).isEqualTo(2);
        assertThat(cluster.names())
                .allMatch(node ->
                        cluster.replicaStatus(node).orElseThrow().health().equals(Health.SERVING));
    }
}
