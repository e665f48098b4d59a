package io.quorate.omnipaxos;

import static io.quorate.omnipaxos.Servers.ballot;
import static io.quorate.omnipaxos.Servers.kind;
import static io.quorate.omnipaxos.Servers.link;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Admission;
import io.quorate.spi.ReadPermit;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower completes the quorum itself, for its commands and its reads. */
class PaxosEarlyTest {
    private static final Predicate<Envelope> HELD = kind(Held.class);
    private static final Predicate<Envelope> TO_N2 = link("n1", "n2");

    private Stage stage;
    private CoreCluster cores;

    private void lead(int voters) {
        lead(voters, Quorums.majority(voters));
    }

    private void lead(int voters, Quorums quorums) {
        stage = new Stage(voters, quorums, OmniPaxosSettings.DEFAULTS);
        cores = stage.cluster;
        stage.lead("n1", ballot(1, "n1"));
    }

    /** Lets n3 lead n2, while n1 still regards itself as the leader. */
    private void replaceLeader() {
        cores.isolate("n1");
        cores.dropAll();
        stage.lead("n3", ballot(2, "n3"));
    }

    /** Proposes a command at n1 for which n2 waits. */
    private void forward(String command) {
        cores.propose("n1", command);
        await();
    }

    private void await() {
        cores.core("n1").awaitedBy(NodeId.of("n2"));
        cores.tick("n1", 1);
    }

    @Test
    void aFollowerDecidesBeforeItsLeader() {
        lead(3);
        forward("x");
        cores.deliverAll(TO_N2);
        assertThat(cores.decided("n2")).contains("x");
        assertThat(cores.decided("n1")).doesNotContain("x");
        assertThat(cores.inFlight()).as("n3 has not asked").noneMatch(HELD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void aDecisionWaitsForBothDisks(String slow) {
        lead(3);
        cores.autoPersist(slow, false);
        forward("x");
        cores.deliverAll(TO_N2);
        assertThat(cores.decided("n2")).doesNotContain("x");
        cores.persist(slow);
        cores.deliverAll(TO_N2);
        assertThat(cores.decided("n2")).contains("x");
    }

    @Test
    void theLeaderLearnsOfAnEarlyDecisionAfterALostAcknowledgement() {
        lead(3);
        cores.crash("n3");
        forward("x");
        cores.deliverAll(TO_N2);
        cores.dropAll();
        cores.runUntil(() -> cores.decided("n1").contains("x"), 4 * Servers.R);
    }

    @Test
    void allReadsCoverAnEarlyDecision() {
        lead(3);
        forward("x");
        cores.deliverAll(TO_N2);
        long index = cores.core("n2").status().decided();
        assertThat(cores.beginRead("n3", "n1", 1).get()).isEqualTo(Admission.ACCEPTED);
        assertThat(cores.permits("n1")).containsExactly(new ReadPermit(1, index));
        cores.readIndex("n1", 2);
        cores.deliverAll();
        assertThat(cores.permits("n1")).endsWith(new ReadPermit(2, index));
    }

    @Test
    void twoOfFiveVotersNeitherDecideNorConfirm() {
        lead(5);
        forward("x");
        assertThat(cores.beginRead("n2", "n1", 1).get()).isEqualTo(Admission.ACCEPTED);
        assertThat(cores.inFlight()).noneMatch(HELD);
        assertThat(cores.permits("n1")).isEmpty();
        cores.deliverAll();
        assertThat(cores.permits("n1")).singleElement().matches(ReadPermit::granted);
    }

    @Test
    void aFollowerOfALaterLeaderConfirmsNothing() {
        lead(3);
        replaceLeader();
        cores.propose("n3", "y");
        cores.deliverAll();
        assertThat(cores.beginRead("n2", "n1", 1).get()).isEqualTo(Admission.ACCEPTED);
        assertThat(cores.permits("n1")).isEmpty();
    }

    @Test
    void aHeldDoesNotCountUnderTheNextLeader() {
        lead(3);
        cores.propose("n1", "w");
        forward("x");
        cores.deliverAll(HELD);
        replaceLeader();
        cores.autoPersist("n3", false);
        cores.propose("n3", "y");
        cores.deliverAll();
        assertThat(cores.disk("n2")).contains("y");
        assertThat(cores.decided("n2")).doesNotContain("y");
    }

    @Test
    void noHeldWhileAConfigurationIsUndecided() {
        lead(3);
        Member learner = CoreCluster.members(4).get(3);
        Configuration next =
                cores.changes().configuration("n1").withLearners("n4").withMember(learner);
        assertThat(cores.changes().reconfigure("n1", next)).isEqualTo(Admission.ACCEPTED);
        forward("x");
        assertThat(cores.inFlight()).noneMatch(HELD);
    }

    @Test
    void aStopSignEndsBothShortcuts() {
        lead(3);
        cores.changes().reconfigure("n1", cores.changes().configuration("n1").nextEpoch());
        await();
        assertThat(cores.inFlight()).noneMatch(HELD);
        assertThat(cores.beginRead("n2", "n1", 1).get()).isEqualTo(Admission.SEALED);
    }

    @ParameterizedTest(name = "{0} to prepare, {1} to accept")
    @CsvSource({"4, 2, true, true", "4, 3, false, true", "2, 4, false, false"})
    void eachShortcutUsesItsOwnQuorum(int prepare, int accept, boolean decides, boolean confirms) {
        lead(5, new Quorums(prepare, accept));
        forward("x");
        cores.deliverAll(TO_N2);
        assertThat(cores.beginRead("n2", "n1", 1).get()).isEqualTo(Admission.ACCEPTED);
        assertThat(cores.decided("n2")).hasSize(decides ? 1 : 0);
        assertThat(cores.permits("n1")).hasSize(confirms ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void anEntryOfAnEarlierBallotWaitsForBothAcceptedRounds(String slow) {
        lead(3);
        cores.isolate("n3");
        cores.propose("n1", "x");
        cores.deliverAll(TO_N2);
        cores.dropAll();
        stage.lead("n1", ballot(2, "n1"), TO_N2);
        cores.autoPersist(slow, false);
        cores.deliverAll();
        await();
        cores.deliverAll();
        assertThat(cores.decided("n2")).isEmpty();
        cores.persist(slow);
        cores.deliverAll();
        assertThat(cores.decided("n2")).contains("x");
    }

    @Test
    void aLateHeldOfAnEarlierBallotIsIgnored() {
        lead(3);
        forward("x");
        Envelope late = stage.find(HELD);
        replaceLeader();
        cores.autoPersist("n3", false);
        cores.propose("n3", "y");
        cores.heal();
        cores.duplicate(late);
        cores.deliverAll();
        assertThat(cores.disk("n2")).contains("y");
        assertThat(cores.decided("n2")).isEmpty();
    }
}
