package io.quorate.testkit.contract;

/** A planted bug of {@link ToyStore}, the test of {@link StoreContract} that catches it, and a part of the verdict. */
enum StoreFlaw {
    INVENTS_A_POSITION("aNewStoreIsEmpty", "nobody has committed"),
    READS_THE_LAST_COMMIT("bothStatesShowUncommittedChanges", "in the read-only state"),
    REPLACES_ITS_STATE("theStateIsAlwaysTheSameObject", "the state after a load"),
    SKIPS_A_COMMIT_WITHOUT_CHANGES("aLargePositionIsCommittedWithoutChanges", "it has 300 bytes"),
    CUTS_A_LARGE_POSITION("aLargePositionIsCommittedWithoutChanges", "it has 65535 bytes"),
    COMMITS_AT_CLOSE("closeDropsUncommittedChanges", "after a close"),
    VIEWS_THE_LIVE_CONTENT("aViewNeverChanges", "the newer view"),
    HAS_ONLY_ONE_VIEW("aViewNeverChanges", "the older view"),
    EXPORTS_IN_ORDER_OF_INSERTION("equalContentsGiveEqualBytes", "after another history"),
    EXPORTS_ITS_POSITION("equalContentsGiveEqualBytes", "after another history"),
    CLEARS_THE_POSITION("clearAndLoadReplaceOnlyTheContent", "in the position, after a clear"),
    CLEARS_NOTHING("clearAndLoadReplaceOnlyTheContent", "must have no value"),
    LOADS_WITHOUT_AN_END_MARK("loadRefusesATruncatedOrForeignStream", "load of the first"),
    REMOVES_ONE_PIECE_TOO_MANY("piecesBelongToTheTransaction", "after the removal of the lower ones"),
    CLEARS_THE_PIECES("piecesAreApartFromTheContent", "after a clear, piece 3"),
    CACHES_ALL_PIECES("piecesAreNotKeptInTheHeap", "64 MiB of pieces"),
    DOES_NOT_SYNC_ITS_PIECES("aCommittedLoadSurvivesAPowerFailure", "EOFException"),
    ROLLS_BACK_NO_NEW_KEYS("aRollbackReturnsToTheLastCommit", "after a rollback, key 0"),
    ROLLS_BACK_NO_PIECES("aRollbackReturnsToTheLastCommit", "after a rollback, piece 5"),
    ROLLS_BACK_ITS_VIEW("aRollbackKeepsOpenViews", "an open view after a rollback"),
    REPORTS_THE_OPEN_TRANSACTION("aReportSeesExactlyOneCommit", "opened during a transaction"),
    INTERRUPTS_ITS_REPORTS("aReportOutlastsRollbacksAndMigrations", "the report is interrupted"),
    NEVER_STOPS_A_REPORT("closingItsViewStopsAReport", "what a closed view throws"),
    HIDES_A_FAILED_MIGRATION("aMigrationThatThrowsIsRolledBack", "what migrate throws"),
    STAYS_INTERRUPTED("aRollbackEndsAnInterrupt", "still interrupted"),
    TAKES_AN_INTERRUPT_FOR_A_FAILURE("aRollbackEndsAnInterrupt", "what an interrupted store throws"),
    COMMITS_A_MIGRATION_AT_ONCE("aKillAtAnyStepOfAMigrationLeavesAWholeCommit", "of a migration"),
    BELONGS_TO_ONE_THREAD("anyThreadMayUseTheStore", "wrong thread"),
    LOCKS_ONLY_THE_NAME("aSecondOpenIsRefused", "under another name"),
    LOCKS_ONLY_WITHIN_THE_PROCESS("aSecondProcessIsRefused", "another process uses"),
    COMMITS_WHEN_ITS_BUFFER_IS_FULL("aKillDropsUncommittedChanges", "after a kill"),
    DELETES_BEFORE_THE_RENAME("aKillOrPowerFailureAtAnyStepLeavesAWholeCommit", "after a kill"),
    SYNCS_AFTER_THE_RENAME("aKillOrPowerFailureAtAnyStepLeavesAWholeCommit", "after a power failure"),
    IGNORES_A_FAILED_WRITE("aFullDiskAtAnyStepLeavesAWholeCommit", "after a full disk"),
    IGNORES_A_FAILED_RENAME("anErrorAtAnyStepLeavesAWholeCommit", "(rename "),
    FORGETS_A_FAILED_CHANGE("anErrorAtAnyStepLeavesAWholeCommit", "/journal)"),
    DOES_NOT_SYNC_ITS_DIRECTORY("aCommitSyncsTheNamesOfItsFiles", "loses unsynced names"),
    DOES_NOT_SYNC_THE_PARENT("aCommitSyncsTheNamesOfItsFiles", "has not synced the parent"),
    REFUSES_WITH_AN_UNCHECKED_EXCEPTION("aClosedStoreWithDamagedFilesHasAWholeCommitOrRefuses", "with an IOException"),
    REFUSES_WITHOUT_A_MESSAGE("aClosedStoreWithDamagedFilesHasAWholeCommitOrRefuses", "message for the operator"),
    KEEPS_ITS_POSITION_APART("aKilledStoreWithDamagedFilesHasAWholeCommitOrRefuses", "[state] removed"),
    NEVER_SYNCS("aCommitFailsIfItsSyncFails", "if all syncs fail"),
    DOES_NOT_SYNC_A_LOAD("aCommittedLoadSurvivesAPowerFailure", "EOFException");

    final String clause;
    final String verdict;

    StoreFlaw(String clause, String verdict) {
        this.clause = clause;
        this.verdict = verdict;
    }
}
