package io.quorate.testkit.contract;

/** The flaws of a {@link MemoryTransport}, each with the test of the contract that must fail. */
enum TransportFlaw {
    SPLITS_FRAMES("aFrameOfSeveralPartsArrivesAsOne"),
    SWAPS_NEIGHBOURS("framesArriveInOrderWithTheHelloOfTheirSender"),
    NAMES_THE_WRONG_SENDER("framesArriveInOrderWithTheHelloOfTheirSender"),
    TELLS_THE_WRONG_HELLO("theDialerLearnsTheHelloOfItsPeer"),
    LOSES_THE_FIRST_FRAME("aFrameCanBeSentAsSoonAsThePeerIsConnected"),
    ONE_WAY_ONLY("bothEndsCanDialAndSend"),
    DROPS_PARTS_OVER_1024("aFrameOfThousandsOfPartsArrivesWhole"),
    CUTS_FRAMES_OVER_64_KIB("framesOfAllSizesArriveWhole"),
    CLAIMS_NO_LIMIT("theLimitIsKnown"),
    CUTS_LARGE_FRAMES("theLargestFrameArrives"),
    PASSES_TOO_LARGE_FRAMES("aFrameOverTheLimitIsLostWithoutHarm"),
    DISCONNECTS_ON_TOO_LARGE_FRAMES("aFrameOverTheLimitIsLostWithoutHarm"),
    MOVES_BUFFERS("oneFrameCanGoToSeveralPeers"),
    SHARES_BYTES("whatArrivesBelongsToTheReceiver"),
    HANDS_OUT_READ_ONLY_BUFFERS("whatArrivesBelongsToTheReceiver"),
    THROWS_WITHOUT_CONNECTION("framesToUnknownOrAbsentPeersAreLostSilently"),
    KEEPS_FRAMES_FOR_THE_ABSENT("framesToUnknownOrAbsentPeersAreLostSilently"),
    HIDES_THE_END("theEndOfAConnectionIsTold"),
    NEVER_COMES_BACK("aPeerThatRestartsIsConnectedAgain"),
    LETS_ANY_CLUSTER_IN("anotherClusterIsRefused"),
    LETS_ANY_NODE_ANSWER("anotherNodeAtTheAddressIsRefused"),
    ONLY_ADDS_PEERS("dialReplacesThePeers"),
    BREAKS_OFF_ON_DIAL("dialKeepsWhatIsThereAndFollowsWhoMoves"),
    STAYS_AT_THE_OLD_PLACE("dialKeepsWhatIsThereAndFollowsWhoMoves"),
    TELLS_THE_END_LATE("theEndOfAConnectionIsToldBeforeTheNextBegins"),
    REPLIES_TO_EVERY_START("aReplyReachesTheStartThatSpokeAndNoOther"),
    REPLIES_OVER_THE_FIRST_CONNECTION("aReplyReachesANodeThatHasReconnected"),
    TELLS_THE_PROBER_ITSELF("aProbeTellsWhoAnswers"),
    BREAKS_OFF_ON_PROBE("aProbeDisturbsNoConnection"),
    PROBES_FOR_EVER("aProbeOfNobodyFails"),
    ANSWERS_FOR_A_CLOSED_PORT("aClosedPortIsReportedAsRefused"),
    WAITS_FOR_THE_SILENT("aProbeOfASilentListenerEnds"),
    PROBES_ANY_CLUSTER("aProbeOfAnotherClusterFails"),
    COUNTS_SENT_FRAMES("framesThatWereSentTakeNoRoom"),
    KEEPS_EVERYTHING("aPeerThatDoesNotReadCostsBoundedMemory"),
    BLOCKS_THE_SENDER("aPeerThatDoesNotReadCostsBoundedMemory"),
    HEARS_ONE_THREAD_ONLY("manyThreadsCanSend"),
    FAILS_IF_THE_RECEIVER_DIALS("theReceiverMayUseTheTransport"),
    PASSES_ON_HALF_A_FRAME("aFrameIsNeverCutOff"),
    COUNTS_ENDED_CONNECTIONS("endedConnectionsLeaveNothingBehind"),
    CLOSES_ONCE_ONLY("closeCanBeRepeated"),
    THROWS_AFTER_CLOSE("closeCanBeRepeated"),
    CLOSES_DURING_CALLS("closeWaitsForTheCallUnderWay"),
    TALKS_AFTER_CLOSE("closeIsFinal"),
    KEEPS_THE_ADDRESS("closeFreesTheAddress"),
    SHARES_ADDRESSES("aTakenAddressIsAnErrorThatNamesIt");

    private final String clause;

    TransportFlaw(String clause) {
        this.clause = clause;
    }

    /** Returns the method of {@link TransportContract} that must fail. */
    String clause() {
        return clause;
    }
}
