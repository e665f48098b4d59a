package io.quorate.system.sim.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.system.sim.autopilot.Pods.Pod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the manual's advice for Kubernetes, and plays the controllers. The pod kv-0 is n1 here. */
@Tag("search")
class KubernetesTest {
    private static final long START_MILLIS = 1_000;
    /** A hand-over or an election. */
    private static final long SHORT_GAP_MILLIS = 1_500;

    /** Longer than a pod needs to return, as the default is. */
    private static final int REPLACE_AFTER_MILLIS = 20_000;

    private static final long REPLACEMENT_MILLIS = REPLACE_AFTER_MILLIS + 25_000;

    private Pods pods;
    private int replicas;
    private int revision;
    private int replaceAfterMillis = REPLACE_AFTER_MILLIS;

    private void statefulSet(String protocol, boolean usesPodIp) {
        assertThat(Pods.manifest("podManagementPolicy: (\\w+)")).isEqualTo("Parallel");
        assertThat(Pods.manifest("updateStrategy: (.*)")).isEqualTo("{ type: RollingUpdate }");
        pods = new Pods(protocol, replaceAfterMillis);
        pods.usesPodIp = usesPodIp;
        replicas = pods.all.size();
        pods.controller = this::reconcile;
    }

    private List<String> names() {
        return IntStream.iterate(replicas, n -> n > 0, n -> n - 1)
                .mapToObj(n -> "n" + n)
                .toList();
    }

    /**
     * Creates and deletes pods without waiting, but never two of one name. Updates from the highest pod down, and waits only for
     * the pods above the next one: https://github.com/kubernetes/kubernetes/issues/96218.
     */
    private void reconcile() {
        List<String> wanted = names();
        wanted.stream()
                .filter(name -> !pods.all.containsKey(name))
                .forEach(name -> pods.create(name, revision, START_MILLIS));
        pods.all.keySet().stream().filter(name -> !wanted.contains(name)).forEach(pods::delete);
        wanted.stream()
                .filter(name -> !isUpdated(name))
                .findFirst()
                .filter(name -> pods.all.get(name).revision != revision)
                .ifPresent(pods::delete);
    }

    private boolean isUpdated(String name) {
        Pod pod = pods.all.get(name);
        return pod != null && pod.revision == revision && pod.isReady();
    }

    private void awaitAllReady(long millis) {
        pods.await(millis, () -> pods.all.size() == replicas && names().stream().allMatch(this::isUpdated));
    }

    private void rollOut(long millis) {
        revision++;
        awaitAllReady(millis);
    }

    private void assertWritesWentOn() {
        assertThat(pods.longestGapMillis).isLessThanOrEqualTo(SHORT_GAP_MILLIS);
    }

    @AfterEach
    void checkHistory() {
        pods.cluster.checkHistory();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, false", "omnipaxos, true", "raft, true"})
    void aRollOutOfReadyPodsKeepsTheQuorum(String protocol, boolean usesPodIp) {
        statefulSet(protocol, usesPodIp);

        rollOut(90_000);

        assertWritesWentOn();
        assertThat(pods.fleet.isWhole(3)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRollOutWaitsForTheDefaultDnsCacheOfTheJvm(String protocol) {
        replaceAfterMillis = 300_000;
        statefulSet(protocol, false);
        pods.cacheMillis = 30_000;

        rollOut(180_000);

        assertWritesWentOn();
    }

    /** This is why the manual asks for a check before each roll-out. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRollOutBesideALowerPodThatIsDownStopsWritesUntilThePodsReturn(String protocol) {
        statefulSet(protocol, false);
        pods.kill("n1");
        pods.create("n1", revision, 3_600_000);
        pods.runUntil(5_000, () -> false);
        assertWritesWentOn();

        rollOut(120_000);

        assertThat(pods.longestGapMillis).isGreaterThan(SHORT_GAP_MILLIS);
        assertThat(pods.fleet.isWhole(3)).isTrue();
    }

    /** The voter that stays cannot tell the new pod from a copy, so the cluster waits for the pod that is down. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void withIpAddressesSuchARollOutStopsWritesUntilTheLowerPodReturns(String protocol) {
        statefulSet(protocol, true);
        pods.kill("n1");
        pods.create("n1", revision, 40_000);

        rollOut(150_000);

        assertThat(pods.longestGapMillis).isGreaterThan(30_000);
        assertThat(pods.fleet.isWhole(3)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, false", "omnipaxos, true", "raft, true"})
    void allPodsRestartAtOnce(String protocol, boolean usesPodIp) {
        statefulSet(protocol, usesPodIp);

        names().forEach(pods::kill);

        awaitAllReady(25_000);
        pods.await(5_000, () -> pods.fleet.isWhole(3));
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, true"})
    void aRollOutWaitsUntilAPodWithANewVolumeVotes(String protocol, boolean usesPodIp) {
        statefulSet(protocol, usesPodIp);
        revision++;
        pods.await(10_000, () -> !pods.all.containsKey("n3"));
        pods.fleet.machines.lose(pods.volumes.remove("n3"));

        pods.await(REPLACEMENT_MILLIS, () -> isUpdated("n3"));

        assertThat(pods.fleet.isWhole(3)).isTrue();
        awaitAllReady(60_000);
        assertWritesWentOn();
    }

    private void vote(String... voters) {
        String leader = pods.cluster.leader().orElseThrow();
        CompletableFuture<Change.Result> result = pods.cluster
                .replica(leader)
                .orElseThrow()
                .reconfigure(pods.fleet.latest().withVoters(voters))
                .result()
                .toCompletableFuture();
        pods.await(20_000, result::isDone);
        assertThat(result.join()).isInstanceOf(Change.Result.Done.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void standbysComeAndGoWithTheNumberOfReplicas(String protocol) {
        statefulSet(protocol, false);
        replicas = 5;
        awaitAllReady(30_000);
        assertThat(pods.fleet.standbys()).containsExactlyInAnyOrder("n4", "n5");
        pods.kill("n1");
        pods.create("n1", revision, REPLACE_AFTER_MILLIS + 10_000);
        awaitAllReady(REPLACEMENT_MILLIS);
        assertThat(pods.fleet.standbys()).contains("n1");

        vote("n1", "n2", "n3");
        replicas = 3;

        awaitAllReady(20_000);
        pods.await(REPLACEMENT_MILLIS, () -> pods.fleet.isWhole(3));
        assertThat(pods.fleet.voters()).containsExactlyInAnyOrder("n1", "n2", "n3");
        assertWritesWentOn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void moreReplicasAndAHigherSettingGiveMoreVoters(String protocol) {
        statefulSet(protocol, false);
        replicas = 5;
        pods.voters = 5;

        rollOut(150_000);

        pods.await(30_000, () -> pods.fleet.isWhole(5));
        assertWritesWentOn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void machinesAreReplacedWithTheirDisksIfEachStopsBeforeItsSuccessorStarts(String protocol) {
        pods = new Pods(protocol, replaceAfterMillis);
        pods.usesPodIp = true;

        for (int n = 1; n <= 3; n++) {
            String next = "n" + (n + 3);
            pods.loseVolume("n" + n);
            pods.create(next, 1, START_MILLIS);
            pods.await(REPLACEMENT_MILLIS, () -> pods.all.get(next).isReady());
        }

        assertThat(pods.fleet.voters()).containsExactlyInAnyOrder("n4", "n5", "n6");
        assertWritesWentOn();
    }

    /**
     * With {@code maxSurge: 0} and {@code maxUnavailable: 1}, the controller still creates a pod as soon as its predecessor is
     * terminating: https://github.com/kubernetes/kubernetes/issues/95498. The new node hears all voters, and is ready as a standby.
     */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aDeploymentMovesEachVoteBeforeItDeletesTheVoter(String protocol) {
        pods = new Pods(protocol, replaceAfterMillis);
        pods.usesPodIp = true;

        for (int n = 1; n <= 3; n++) {
            String next = "n" + (n + 3);
            pods.delete("n" + n);
            pods.create(next, 1, START_MILLIS);
            pods.await(
                    Pods.PRE_STOP_MILLIS + Pods.PROBE_MILLIS,
                    () -> pods.all.get(next).isReady());
        }
        pods.await(2 * Pods.PRE_STOP_MILLIS, () -> pods.all.size() == 3);

        assertThat(pods.fleet.voters()).containsExactlyInAnyOrder("n4", "n5", "n6");
        assertWritesWentOn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void votersGiveTheirVotesAwayWhenTheNumberOfReplicasFalls(String protocol) {
        statefulSet(protocol, false);
        replicas = 5;
        awaitAllReady(30_000);
        vote("n3", "n4", "n5");
        pods.await(30_000, () -> pods.fleet.standbys().size() == 2 && pods.fleet.isWhole(3));

        replicas = 3;

        awaitAllReady(20_000);
        assertThat(pods.fleet.voters()).containsExactlyInAnyOrder("n1", "n2", "n3");
        assertWritesWentOn();
    }
}
