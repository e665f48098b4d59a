package io.quorate.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeChoiceTest {
    private static final List<String> SEEDS = List.of("a:1", "b:1");

    private final NodeChoice choice = new NodeChoice(SEEDS, new Randomness(1));

    private List<String> next(int count) {
        return Stream.generate(choice::next).limit(count).toList();
    }

    @Test
    void aRoundHasTheSeedsAndThenTheOtherMembers() {
        choice.members(List.of("b:1", "c:1", "d:1"));

        assertThat(next(2)).containsExactlyInAnyOrderElementsOf(SEEDS);
        assertThat(choice.isRoundOver()).isFalse();
        assertThat(next(2)).containsExactlyInAnyOrder("c:1", "d:1");
        assertThat(choice.isRoundOver()).isTrue();
    }

    @Test
    void theOutdatedListOfARemovedNodeHidesNoMember() {
        choice.members(List.of("a:1", "c:1"));
        choice.addMembers(List.of("a:1", "b:1"));

        assertThat(next(3)).containsExactlyInAnyOrder("a:1", "b:1", "c:1");
    }

    /** Returns a choice that has reconnected through its balancer, and has learned there that all members have moved. */
    private static NodeChoice afterAMoveBehindABalancer() {
        NodeChoice balanced = new NodeChoice(List.of("balancer:1"), new Randomness(1));
        balanced.next();
        balanced.members(List.of("a:1", "b:1", "c:1"));
        balanced.reached("a:1");
        balanced.served();
        balanced.next();
        balanced.members(List.of("d:1", "e:1", "f:1"));
        balanced.reached("d:1");
        return balanced;
    }

    @Test
    void aFormerMemberThatWasNeverReachedIsNotDialled() {
        NodeChoice balanced = afterAMoveBehindABalancer();

        assertThat(Stream.generate(balanced::next).limit(8)).containsOnly("balancer:1");
    }

    @Test
    void aFormerMemberThatAnswersAKnockIsDialled() {
        NodeChoice balanced = afterAMoveBehindABalancer();
        balanced.next();

        assertThat(balanced.recall("a:1")).isTrue();
        assertThat(balanced.next()).isEqualTo("a:1");
    }

    @Test
    void theNodeThatWasLeftComesLast() {
        choice.members(List.of("c:1"));
        for (int i = 0; i < 10; i++) {
            String left = choice.next();
            choice.served();

            assertThat(next(3)).endsWith(left).doesNotHaveDuplicates();
        }
    }

    @Test
    void aSilentNodeIsLeftOutWhileTheOthersElectAndThenComesLast() {
        choice.members(List.of("c:1"));
        String silent = choice.next();

        choice.flee("c:1");

        assertThat(next(5)).startsWith("c:1").doesNotContain(silent);
        IntStream.range(0, 120).forEach(tick -> choice.tick());
        assertThat(next(3)).endsWith(silent).doesNotHaveDuplicates();
    }

    @Test
    void aSilentNodeThatAnswersAgainComesNextAndNoOtherNodeLosesItsTurn() {
        choice.members(List.of("c:1"));
        String silent = choice.next();
        choice.flee("c:1");
        assertThat(choice.leftOut()).isEmpty();
        next(1);
        assertThat(choice.leftOut()).contains(silent);
        String interrupted = choice.next();

        assertThat(choice.recall(silent)).isTrue();
        choice.interrupt();

        assertThat(next(3)).containsExactly(silent, interrupted, "c:1");
        assertThat(choice.recall(silent)).isFalse();
    }

    @Test
    void aMemberThatHasOnlyTimedOutIsNotDialledUntilItAnswersAKnock() {
        choice.members(List.of("a:1", "b:1", "c:1"));
        assertThat(next(3)).endsWith("c:1");
        choice.timedOut();
        choice.reached(choice.next());
        choice.served();

        assertThat(next(2)).containsExactlyInAnyOrderElementsOf(SEEDS);
        assertThat(choice.skipped()).contains("c:1");

        assertThat(choice.recall("c:1")).isTrue();
        assertThat(choice.next()).isEqualTo("c:1");
    }

    @Test
    void aSurveyDialsEvenTheMembersBehindALoadBalancer() {
        next(1);
        choice.members(List.of("c:1", "d:1"));
        choice.reached("c:1");
        assertThat(next(20)).hasSameElementsAs(SEEDS);

        choice.survey();

        assertThat(next(4)).contains("c:1", "d:1");
        assertThat(choice.timeout()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void aBalancerThatHasTimedOutIsNoSubstitute() {
        String dead = choice.next();
        choice.members(List.of("c:1", "d:1"));
        choice.reached("c:1");
        choice.served();

        choice.timedOut();

        assertThat(next(3)).doesNotContain(dead);
    }

    @Test
    void clientsSpreadOverTheSeeds() {
        assertThat(LongStream.range(0, 20).mapToObj(seed -> new NodeChoice(SEEDS, new Randomness(seed)).next()))
                .containsAll(SEEDS);
    }

    @Test
    void pausesAndTimeoutsGrowBetweenRoundsUntilANodeServes() {
        next(1);
        assertThat(choice.pause()).isZero();
        next(1);
        assertThat(choice.pause()).isBetween(Ticks.ofMillis(50), Ticks.ofMillis(100));
        assertThat(choice.timeout()).isEqualTo(Duration.ofSeconds(2));

        next(100);
        assertThat(choice.pause()).isBetween(Ticks.ofMillis(500), Ticks.ofMillis(1_000));
        assertThat(choice.timeout()).isEqualTo(Duration.ofSeconds(10));

        choice.served();
        assertThat(choice.pause()).isZero();
        assertThat(choice.timeout()).isEqualTo(Duration.ofSeconds(2));
    }
}
