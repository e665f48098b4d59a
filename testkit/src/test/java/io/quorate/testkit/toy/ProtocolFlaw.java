package io.quorate.testkit.toy;

import java.util.List;

/** The flaws of {@link FlawedToy}, each with the tests of the contract that must fail. */
enum ProtocolFlaw {
    SWALLOWS_PROPOSALS("whatIsAcceptedIsDecidedByAll"),
    FORGETS_WHAT_IS_PERSISTED("aSingleNodeDecidesByItself"),
    DEPENDS_ON_EARLIER_RUNS("theSameInputsGiveTheSameOutputs"),
    HANDS_OVER_TWICE("aReadyIsHandedOverOnce"),
    TAKES_FROM_EVERYBODY("whoDoesNotLeadTakesNothing"),
    HIDES_ITS_ROLE(
            "theRoleSaysWhoTakesProposals", "aReturningNodeLeavesTheLeaderInPlace", "allNodesAgreeOnALostChange"),
    ACKNOWLEDGES_BEFORE_THE_DISK("nothingIsDecidedBeforeItIsDurable", "nobodyBeginsToLeadWithoutDisks"),
    DECIDES_ALONE(
            "aMinorityDecidesNothing",
            "aDecisionNeedsAQuorumOfDisks",
            "eachQuorumHasItsSize",
            "aQuorumCanBeOneNodeOrAll"),
    FORGETS_ITS_LOG("whatWasDecidedOutlivesARestartOfAll"),
    LEADS_FOR_EVER(
            "anotherTakesOver",
            "aLaterRoundCountsMoreThanALongerLog",
            "aLaggingNodeHoldsNobodyUp",
            "theNodeWithTheWholeLogLeadsTheLaggingOne"),
    LEADS_WITHOUT_A_QUORUM("aLeaderThatHearsNobodyGivesWay"),
    SAYS_NOTHING_TWICE("lossIsRepaired"),
    TRUNCATES_ON_EVERY_APPEND("duplicatesAndReorderingAreHarmless"),
    IGNORES_SHORT_MESSAGES("shortenedMessagesMakeSense", "theRestOfAShortenedMessageFollowsSoon"),
    PERMITS_READS_OF_THE_PAST("aPermittedReadSeesWhatWasDecided", "aNewLeaderMissesNoEarlierDecision"),
    PERMITS_READS_BY_ITSELF("aReadIsNeverPermittedWithoutAQuorum", "earlierAnswersDoNotConfirmARead"),
    FORGETS_ITS_ROUND("everyStateOnDiskCanBeReadAgain", "anyScheduleIsSafe"),
    OBEYS_AN_EARLIER_ROUND("lateMessagesOfAnEarlierLeaderChangeNothing"),
    ANSWERS_ONLY_THE_LAST_READ("everyAcceptedReadIsAnswered"),
    GOES_ON_LEADING("aNewCoreDoesNotLeadARoundOfAnEarlierProcess"),
    NEVER_COMPACTS("aCompactedLogGoesOn"),
    REPORTS_NOBODY("whoIsBehindCatchesUpThroughASnapshot"),
    REPORTS_ONCE("whoStaysBehindIsReportedAgain"),
    INSTALLS_WHATEVER_COMES("aSnapshotOfWhatIsDecidedIsRefused"),
    FORGETS_WHAT_IS_DECIDED("aRestartBehindASnapshotGoesOn", "aPublishedSnapshotIsDecidedAfterARestart"),
    REFUSES_EVERY_SNAPSHOT(
            "whatWasRestoredOutlivesACrash",
            "aSnapshotBringsTheConfiguration",
            "aSnapshotKeepsTheEntriesAfterIt",
            "theEntriesAfterASnapshotFollowSoon"),
    TAKES_COMMANDS_BEHIND_A_STOP_SIGN("aStopSignSealsTheLog", "aNewLeaderDecidesNothingAfterAStopSign"),
    STAYS_SEALED("aLostStopSignSealsNothing"),
    SWALLOWS_CHANGES(
            "aChangeInPlaceIsDecidedByAll",
            "anImpossibleChangeIsRefused",
            "anotherIncarnationDoesNotReplaceAVoterInPlace"),
    TAKES_STALE_REQUESTS("aStaleWishIsRefused"),
    FOLLOWS_AND_CHANGES("whoDoesNotLeadChangesNothing"),
    RETIRES_WHEN_IT_HANDS_OVER("aTransferLeavesALeader", "aTransferEndsUnderLoad", "aTransferHappensOnce"),
    BEGINS_EVERY_EPOCH_AT_ZERO("anEpochBeginsBehindAStopSign"),
    RESUMES_THE_FIRST_ROUND("aNamedLeaderLeadsAtOnceAndOnlyOnce"),
    WAITS_FOR_OTHERS_TO_CONFIRM_A_READ("aSingleNodeAnswersReads"),
    HAS_NO_NAME("theFactoryHasAName");

    private final List<String> clauses;

    ProtocolFlaw(String... clauses) {
        this.clauses = List.of(clauses);
    }

    List<String> clauses() {
        return clauses;
    }
}
