package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.ReconfigurationPolicy.Capabilities;
import io.quorate.spi.ReconfigurationPolicy.Plan;
import io.quorate.testkit.core.CoreCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;

/**
 * Tests every {@link ReconfigurationPolicy}. A policy never plans a change that the protocol cannot do. It is a pure
 * function, and it explains each refusal. The test of a policy extends this class and creates the policy.
 *
 * <pre>{@code
 * final class FloorPolicyTest extends ReconfigurationPolicyContract {
 *     @Override
 *     protected ReconfigurationPolicy policy() {
 *         return new FloorPolicy(3, new BuiltInPolicy(Voters.AUTOMATIC));
 *     }
 * }
 * }</pre>
 */
@ExtendWith(ClauseFailure.class)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public abstract class ReconfigurationPolicyContract implements Extension {
    private static final String PROTOCOL = "one";
    private static final Plan IN_PLACE = new Plan.InPlace();
    private static final int FEWEST_WORDS = 4;
    private static final int REPLICAS = 9;
    /** Some scripts have no spaces between words. Each of their signs counts as one. */
    private static final Pattern WORD = Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}]|\\S+");

    /** A change to plan. */
    private record Question(Configuration current, Configuration next, Capabilities capabilities) {
        Plan askedOf(ReconfigurationPolicy policy) {
            return policy.plan(current, next, capabilities);
        }
    }

    /**
     * Creates a policy. All policies from this method are equal, as on the replicas of a cluster.
     *
     * @return a new policy
     */
    protected abstract ReconfigurationPolicy policy();

    /**
     * Tells if the policy is meant to let operators replace and add voters.
     *
     * @return true by default; false skips the clauses that try this
     */
    protected boolean allowsOtherVoters() {
        return true;
    }

    // Limits of the protocol

    /** The plan never changes voters within an epoch if the protocol cannot do it. */
    @Test
    public void votersAreChangedInPlaceOnlyWhereTheProtocolCan() {
        for (Configuration current : clusters()) {
            for (Configuration next : otherVoters(current)) {
                assertNotInPlace(new Question(current, next, can(false)));
            }
        }
    }

    /** A node that returns with its old name and another directory is another voter. */
    @Test
    public void anotherDirectoryIsAnotherVoter() {
        for (Configuration current : clusters()) {
            for (Member voter : current.voters()) {
                Member wiped = new Member(voter.id(), new UUID(9, 9), voter.address());
                assertNotInPlace(new Question(current, current.withMember(wiped), can(false)));
            }
        }
    }

    /** An epoch has one protocol. */
    @Test
    public void anotherProtocolBeginsAnEpoch() {
        for (Configuration current : clusters()) {
            assertNotInPlace(new Question(current, current.withProtocol("other"), can(false)));
            assertNotInPlace(new Question(current, current.withProtocol("other"), can(true)));
        }
    }

    /** Joint consensus needs majorities. Other quorums begin a new epoch, even if the voters stay the same. */
    @Test
    public void flexibleQuorumsAreNotChangedInPlace() {
        Configuration five = cluster(5);
        for (Quorums quorums : List.of(new Quorums(4, 2), new Quorums(4, 3), new Quorums(3, 4))) {
            Configuration flexible = five.withQuorums(quorums);
            for (boolean changes : new boolean[] {false, true}) {
                assertNotInPlace(new Question(five, flexible, can(changes)));
                assertNotInPlace(new Question(flexible, five, can(changes)));
                assertNotInPlace(new Question(flexible, flexible.withVoters("n1", "n2", "n3"), can(changes)));
            }
        }
    }

    private void assertNotInPlace(Question question) {
        ReconfigurationPolicy policy = policy();
        // An earlier answer for another protocol must not influence this one.
        answerOrNothing(policy, new Question(question.current(), question.next(), can(true)));
        assertThat(answerOrNothing(policy, question))
                .as("plan for %s. The protocol cannot make this change within an epoch", question)
                .isNotEqualTo(IN_PLACE);
    }

    // Pure function

    /** Each question has an answer: never null, and never an exception. */
    @Test
    public void everyChangeIsPlannedOrRefused() {
        ReconfigurationPolicy policy = policy();
        for (Question question : questions()) {
            assertThatCode(() -> assertThat(question.askedOf(policy))
                            .as("%s", question)
                            .isNotNull())
                    .as("%s", question)
                    .doesNotThrowAnyException();
        }
    }

    /** Earlier questions do not change an answer. */
    @Test
    public void theSameQuestionHasTheSameAnswer() {
        ReconfigurationPolicy policy = policy();
        List<Question> questions = questions();
        List<String> first = answers(policy, questions);
        Sequences.assertEqual("the plans for the same changes, asked again", answers(policy, questions), first);
    }

    /** All replicas give the same answer, and have the same settings. */
    @Test
    public void allReplicasPlanAlike() {
        List<Question> questions = questions();
        Sequences.assertEqual(
                "the plans of two equal policies for the same changes",
                answers(policy(), questions),
                answers(policy(), questions));
        List<List<Object>> settings =
                Stream.generate(() -> settings(policy())).limit(REPLICAS).toList();
        assertThat(settings)
                .as("lag, donors, retention and required learners of %s replicas", REPLICAS)
                .containsOnly(settings.get(0));
    }

    private static List<Object> settings(ReconfigurationPolicy policy) {
        return Arrays.asList(policy.lag(), policy.donors(), policy.retentionMillis(), policy.requireLearners());
    }

    /** Any thread may call the policy. */
    @Test
    public void anyThreadMayAsk() {
        ReconfigurationPolicy policy = policy();
        Configuration current = cluster(3);
        Question question = new Question(current, known(current.withLearners("n4")), can(true));
        CompletableFuture<Plan> elsewhere =
                CompletableFuture.supplyAsync(() -> question.askedOf(policy), task -> new Thread(task).start());
        assertThat(elsewhere)
                .as("the plans, asked by another thread")
                .succeedsWithin(Duration.ofSeconds(10))
                .isNotNull();
    }

    private static List<String> answers(ReconfigurationPolicy policy, List<Question> questions) {
        return questions.stream()
                .map(question -> answerOrNothing(policy, question) + " for " + question)
                .toList();
    }

    /** Another test checks for exceptions. */
    private static Object answerOrNothing(ReconfigurationPolicy policy, Question question) {
        try {
            return question.askedOf(policy);
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    // Messages for operators

    /** A refusal is a sentence for operators that explains the reason. It contains no text for programmers. */
    @Test
    public void aRefusalSaysWhy() {
        ReconfigurationPolicy policy = policy();
        for (Question question : questions()) {
            if (answerOrNothing(policy, question) instanceof Plan.Refuse refusal) {
                String reason = refusal.reason();
                assertThat(WORD.matcher(reason).results().count())
                        .as("words of the refusal '%s' of %s", reason, question)
                        .isGreaterThanOrEqualTo(FEWEST_WORDS);
                assertThat(reason).as("one line").doesNotContain("\n").isEqualTo(reason.strip());
                assertThat(reason)
                        .as("no hash codes, place holders, and fields of Java objects in the refusal of %s", question)
                        .doesNotContainPattern("@[0-9a-f]{4,}+(?![.-]?\\w)|%[a-z]|\\{\\}|\\w+\\[\\w+=")
                        .matches(".*[\\w\\p{L}\\p{M}\\p{Pe}\\p{Pi}\\p{Pf}.!?'\"\\u3002]");
            }
        }
    }

    /**
     * If the protocol supports every change, a new node or a learner can replace a dead voter. The policy may demand
     * several steps for it.
     */
    @Test
    public void aDeadVoterCanBeReplaced() {
        for (Configuration current :
                List.of(cluster(3), cluster(5), known(cluster(3).withLearners("n9")))) {
            List<NodeId> wanted = current.voterIds().stream()
                    .map(id -> id.text().equals("n1") ? NodeId.of("n9") : id)
                    .sorted()
                    .toList();
            assertReaches(current, wanted::equals, "n9 in the place of voter n1");
        }
    }

    /**
     * If the protocol supports every change, a small cluster can grow to three voters or more, in steps that the policy
     * chooses. Only then does it survive the loss of a node.
     */
    @Test
    public void aSmallClusterCanGrow() {
        for (Configuration current : List.of(cluster(1), cluster(2))) {
            assertReaches(current, voters -> voters.size() >= 3, "three voters or more");
        }
    }

    private void assertReaches(Configuration first, Predicate<List<NodeId>> goal, String wanted) {
        assumeTrue(allowsOtherVoters(), "this policy keeps its voters: allowsOtherVoters() is false");
        ReconfigurationPolicy policy = policy();
        VoterChanges.obstacle(
                        first,
                        goal,
                        (current, next) ->
                                answerOrNothing(policy, new Question(known(current), known(next), can(true))))
                .ifPresent(refusal -> {
                    throw new AssertionError("Expected: changes of the voters lead from " + first.voterIds() + " to "
                            + wanted + ". The policy refuses each way, for instance " + refusal
                            + "\nIf this is its purpose, override allowsOtherVoters().");
                });
    }

    /** A node can move to another address, and a learner can be added. Repairs need both, with every protocol. */
    @Test
    public void addressesAndLearnersCanChange() {
        for (Configuration current : clusters()) {
            Member first = current.voters().get(0);
            Member moved = new Member(first.id(), first.incarnation(), "elsewhere:1");
            String[] learners = Stream.concat(
                            current.learners().stream().map(old -> old.id().text()), Stream.of("n7"))
                    .toArray(String[]::new);
            for (Configuration next : List.of(current.withMember(moved), known(current.withLearners(learners)))) {
                for (boolean changes : new boolean[] {false, true}) {
                    Question question = new Question(current, next, can(changes));
                    assertThat(answerOrNothing(policy(), question))
                            .as("plan for a new address or learner, which no policy may refuse: %s", question)
                            .isInstanceOfAny(Plan.InPlace.class, Plan.HandOver.class);
                }
            }
        }
    }

    // Settings

    /** The settings are valid and never change. */
    @Test
    public void theKnobsStayAsTheyAre() {
        ReconfigurationPolicy policy = policy();
        long lag = policy.lag();
        int retention = policy.retentionMillis();
        boolean required = policy.requireLearners();
        ReconfigurationPolicy.Donors donors = policy.donors();
        assertThat(lag).as("lag()").isNotNegative();
        assertThat(retention).as("retentionMillis()").isNotNegative();
        assertThat(donors).as("donors()").isNotNull();
        answers(policy, questions());
        assertThat(policy.lag()).as("another call of lag()").isEqualTo(lag);
        assertThat(policy.retentionMillis())
                .as("another call of retentionMillis()")
                .isEqualTo(retention);
        assertThat(policy.donors()).as("another call of donors()").isEqualTo(donors);
        assertThat(policy.requireLearners())
                .as("another call of requireLearners()")
                .isEqualTo(required);
    }

    // Questions

    private static Capabilities can(boolean changesVoters) {
        return new Capabilities(PROTOCOL, changesVoters);
    }

    private static Configuration cluster(int voters) {
        return Configuration.genesis(PROTOCOL, CoreCluster.members(voters));
    }

    private static List<Configuration> clusters() {
        return List.of(cluster(1), cluster(2), cluster(3), known(cluster(3).withLearners("n4")), cluster(5));
    }

    /**
     * Returns changes of the voters: one added, one removed, one replaced, all replaced, a learner promoted, and only
     * one left.
     */
    private static List<Configuration> otherVoters(Configuration current) {
        int size = current.voters().size();
        List<Configuration> others = new ArrayList<>();
        others.add(current.withVoters(names(1, size + 1)));
        others.add(current.withVoters(names(2, size + 1)));
        others.add(current.withVoters(names(size + 1, size + 3)));
        if (size > 1) {
            others.add(current.withVoters(names(2, size)));
            others.add(current.withVoters("n1"));
            others.add(current.withVoters("n1").retaining(true));
        }
        return others.stream().map(ReconfigurationPolicyContract::known).toList();
    }

    private static String[] names(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(i -> "n" + i).toArray(String[]::new);
    }

    /** Adds incarnations and addresses to the members, because a policy always sees them. */
    private static Configuration known(Configuration request) {
        Configuration next = request;
        for (Member member : CoreCluster.members(9)) {
            next = next.member(member.id()).isPresent() ? next.withMember(member) : next;
        }
        return next;
    }

    private static List<Question> questions() {
        List<Question> questions = new ArrayList<>();
        for (Configuration bare : clusters()) {
            Configuration current = known(bare);
            List<Configuration> requests = new ArrayList<>(otherVoters(current));
            requests.add(current.withProtocol("other"));
            requests.add(current.withQuorums(
                    new Quorums(current.voters().size(), current.voters().size())));
            requests.add(known(current.withLearners("n7")));
            requests.add(current.withMetadata(Map.of("zone", "a")));
            requests.add(current.withMember(new Member(NodeId.of("n1"), new UUID(0, 1), "elsewhere:1")));
            requests.add(current.withMember(new Member(NodeId.of("n1"), new UUID(9, 9), "n1:7400")));
            requests.removeIf(current::equals);
            for (Configuration next : requests) {
                questions.add(new Question(current, next, can(false)));
                questions.add(new Question(current, next, can(true)));
            }
        }
        return questions;
    }
}
