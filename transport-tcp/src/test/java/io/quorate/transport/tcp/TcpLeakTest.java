package io.quorate.transport.tcp;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the clauses that look for leaks while no other test runs. The whole contract would delay the build. */
@Isolated
@Tag("slow")
final class TcpLeakTest extends TcpTransportContractTest {
    private static final Set<String> CLAUSES = Set.of(
            "closeFreesTheAddress",
            "endedConnectionsLeaveNothingBehind",
            "endedVisitsLeaveNothingBehind",
            "whoIsNotLetInIsToldWhy");

    @RegisterExtension
    static final ExecutionCondition ONLY_LEAKS =
            context -> context.getTestMethod().stream().allMatch(clause -> CLAUSES.contains(clause.getName()))
                    ? ConditionEvaluationResult.enabled("looks for leaks")
                    : ConditionEvaluationResult.disabled("TcpTransportContractTest runs this clause");
}
