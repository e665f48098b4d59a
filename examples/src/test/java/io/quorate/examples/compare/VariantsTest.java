package io.quorate.examples.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.life.ServiceLife;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.Simulator;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.internal.variant.Variant;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The settings of a command line reach the simulated nodes, the names of the contenders, and the reports of failures. */
@Tag("slow")
class VariantsTest {
    private static List<ProtocolFactory> raft(String option) {
        return Variant.combinations(List.of(option)).stream()
                .<ProtocolFactory>map(variant -> ConfiguredProtocol.of("raft", variant))
                .toList();
    }

    @Test
    void aLongerTimeoutLengthensThePauseAfterADeadMachine() {
        Experiment death = new FaultStudy(raft("protocol-raft.election-timeout=500ms,2s"))
                .experiments()
                .get(2);

        Map<String, Sample> pauses = death.run(List.of(1L)).samples(FaultTrial.PAUSE);

        assertThat(pauses.get("raft protocol-raft.election-timeout=500ms").median())
                .isLessThan(pauses.get("raft protocol-raft.election-timeout=2s").median());
    }

    @Test
    void theConclusionsNameTheTimeoutsAndTheShareOfServedWrites() {
        FaultStudy study = new FaultStudy(List.of(
                ConfiguredProtocol.of("omnipaxos", Variant.DEFAULTS),
                raft("protocol-raft.election-timeout=500ms").get(0)));
        Results chain = study.experiments().get(8).run(List.of(1L));

        List<Conclusions> conclusions = study.conclusions(List.of(chain, chain));

        assertThat(String.join(" ", conclusions.get(1).notes()))
                .contains("every 0.10 s", "omnipaxos: heartbeat-timeout 450ms", ": election-timeout 500ms");
        assertThat(conclusions.get(2).findings().get(0).samples().values())
                .hasSize(2)
                .allSatisfy(served -> assertThat(served.median()).isBetween(60.0, 70.0));
    }

    @Test
    void thePolicyOfAContenderJudgesItsChanges() {
        Experiment replacement = new SmallChangeStudy(raft("reconfiguration-policy.require-learners=false,true"))
                .experiments()
                .get(0);

        assertThat(replacement.run(List.of(1L)).unsupported())
                .containsExactly("raft reconfiguration-policy.require-learners=true");
    }

    @Test
    void aProtocolDropsTheSettingsThatItDoesNotRead() {
        List<Variant> variants =
                Variant.combinations(List.of("leader-election=ble,pulse", "leader-election-pulse.term=1s"));

        assertThat(variants)
                .map(variant -> ConfiguredProtocol.label(ConfiguredProtocol.of("omnipaxos", variant)))
                .containsExactly(
                        "omnipaxos leader-election=ble",
                        "omnipaxos leader-election=pulse leader-election-pulse.term=1s");
        assertThat(raft("leader-election=pulse")).map(ConfiguredProtocol::label).containsExactly("raft");
    }

    @Test
    void aConfiguredProtocolForwardsEveryMethod() {
        assertThat(Stream.of(ConfiguredProtocol.class.getMethods()).<Class<?>>map(Method::getDeclaringClass))
                .doesNotContain(ProtocolFactory.class);
    }

    @Test
    @Tag("search")
    void theLineThatRepeatsAFailureHasTheSettings() {
        Variant tooSlow = new Variant(Map.of("leader-election-ble.heartbeat-timeout", "60s"));
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(told, true, UTF_8);

        new Simulator(ConfiguredProtocol.of("omnipaxos", tooSlow), out).one(1, Set.of());
        new ServiceLife("omnipaxos", "members", tooSlow).one(1, Set.of(), out);

        String run = " --protocol omnipaxos --set leader-election-ble.heartbeat-timeout=60s --seed 1 --faults ";
        assertThat(told.toString(UTF_8)).contains("./quorate sim" + run, "./quorate sim --life members" + run);
    }
}
