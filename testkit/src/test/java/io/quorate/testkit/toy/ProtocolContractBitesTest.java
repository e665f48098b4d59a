package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.ProtocolContract;
import io.quorate.testkit.internal.verdict.Verdicts;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test of the contract fails for a protocol with the matching flaw. */
@Tag("slow")
final class ProtocolContractBitesTest {
    /**
     * The toy protocol elects no other leader, repeats all messages alike, and cannot change voters within an epoch.
     * {@code RaftContractMutantsTest} and {@code PaxosContractMutantsTest} cover these clauses.
     */
    private static final List<String> ELSEWHERE = List.of(
            "aHealthyMajorityServes",
            "aReplacedLeaderGrantsNoStaleRead",
            "aNodeWithAHigherPromiseFollowsAgain",
            "aNodeThatPromisedADeadNodeFollowsAgain",
            "earlierEntriesAreDecidedInTheNewRound",
            "anElectionDoesNotWaitForADeadNode",
            "entriesThatReturnAfterACrashDoNotCount",
            "aReplacedLeaderStopsSendingEntries",
            "aTransferToADeadNodeDelaysNoProposal",
            "aTransferDoesNotWaitForASnapshot",
            "oneLossIsRepairedOnce",
            "anElectionSurvivesALoss",
            "aSnapshotMayComeFromALaterRound",
            "aReadSurvivesALossUnderLoad",
            "aRestartedFollowerCatchesUpSoon",
            "aFailedTransferLeavesTheLeaderInPlace",
            "aReplacedVoterHasNoRights",
            "aNewLeaderDecidesBeforeItChangesVoters",
            "learnersDoNotVote",
            "aLearnerReplacesAVoter",
            "aJointDecisionNeedsBothMajorities",
            "aNodeWithoutTheLogDoesNotBecomeAVoter");

    private static List<String> clauses(Class<?> contract) {
        return Arrays.stream(contract.getMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(ProtocolFlaw.class)
    void theClausesCatchTheFlaw(ProtocolFlaw flaw) {
        String name = flaw == ProtocolFlaw.HAS_NO_NAME ? "The Toy" : "toy";
        ProtocolFactory flawed = new ToyFactory(name, setup -> new FlawedToy(setup, flaw));
        for (String clause : flaw.clauses()) {
            Throwable caught = catchThrowable(() -> ProtocolContract.class
                    .getMethod(clause)
                    .invoke(protocols(flawed, flaw == ProtocolFlaw.LEADS_FOR_EVER)));
            assertThat(caught)
                    .as("the failure of clause %s for a protocol that %s", clause, flaw)
                    .isInstanceOf(InvocationTargetException.class);
            Verdicts.assertShort(clause, caught);
        }
    }

    private static ProtocolContract protocols(ProtocolFactory flawed, boolean elects) {
        return new ToyContractTest() {
            @Override
            protected ProtocolFactory factory() {
                return flawed;
            }

            @Override
            protected boolean elects() {
                return elects;
            }
        };
    }

    @Test
    void everyClauseHasAFlawThatItCatches() {
        Stream<String> covered = Arrays.stream(ProtocolFlaw.values()).flatMap(flaw -> flaw.clauses().stream());
        assertThat(Stream.concat(covered, ELSEWHERE.stream())).containsAll(clauses(ProtocolContract.class));
    }
}
