package io.quorate.cli;

import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.internal.admin.NodeReport;
import io.quorate.internal.admin.NodeView;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.change.DryRun;
import io.quorate.internal.health.StateReports;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The answer to a command.
 *
 * @param outcome the result
 * @param isError true if the text is an error message
 * @param text the answer for people, in whole lines
 * @param values the answer for programs, without the outcome
 */
record Answer(Outcome outcome, boolean isError, String text, Map<String, ?> values) {
    /** The result of a command. */
    enum Outcome {
        DONE(ExitCode.OK),
        REFUSED(ExitCode.FAILED),
        DIFFERENT(ExitCode.FAILED),
        DAMAGED(ExitCode.FAILED),
        FAILED(ExitCode.FAILED),
        UNUSABLE(ExitCode.UNUSABLE),
        HALTED(ExitCode.HALTED),
        UNREACHABLE(ExitCode.UNREACHABLE),
        UNKNOWN(ExitCode.UNKNOWN),
        TRY_AGAIN(ExitCode.TRY_AGAIN),
        CANNOT_SERVE(ExitCode.CANNOT_SERVE);

        final int exitCode;

        Outcome(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    /** Returns a constant in lower case with hyphens. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Answer done(String text, Map<String, ?> values) {
        return new Answer(Outcome.DONE, false, "done: " + text + "\n", values);
    }

    static Answer failed(Outcome outcome, String reason) {
        String kind = outcome == Outcome.UNREACHABLE ? "" : word(outcome) + ": ";
        return new Answer(outcome, true, "quorate: " + kind + reason + "\n", Map.of("reason", reason));
    }

    /** Returns the full status of a node. The exit code shows if the node can serve clients. */
    static Answer status(NodeReport report) {
        Outcome outcome = report.view().status().canServe() ? Outcome.DONE : Outcome.CANNOT_SERVE;
        return new Answer(outcome, false, NodeText.status(report), NodeValues.status(report));
    }

    /** Returns the members and the nodes that wait to join. */
    static Answer members(NodeView view) {
        return new Answer(Outcome.DONE, false, NodeText.members(view), NodeValues.members(view));
    }

    /** Returns the steps of a dry run. */
    static Answer of(DryRun dryRun) {
        StringBuilder text =
                new StringBuilder(dryRun.possible() ? "This would be done:\n" : "This would be refused:\n");
        int number = 0;
        for (String step : dryRun.steps()) {
            text.append("  " + (dryRun.possible() ? ++number + ". " : "") + step + "\n");
        }
        Outcome outcome = dryRun.possible() ? Outcome.DONE : Outcome.REFUSED;
        return new Answer(outcome, false, text.toString(), Map.of("plan", dryRun.steps()));
    }

    /** Returns the comparison of the members' states. */
    static Answer of(StateCheck check) {
        TextTable table = new TextTable("member", "state at index " + check.index());
        table.alignLeft();
        Map<String, Object> digests = new LinkedHashMap<>();
        check.digests().forEach((node, digest) -> {
            table.row(node.text(), digest.isEmpty() ? "no answer" : digest);
            digests.put(node.text(), digest);
        });
        Outcome outcome = !check.isEqual() ? Outcome.DIFFERENT : check.isComplete() ? Outcome.DONE : Outcome.UNKNOWN;
        String verdict = switch (outcome) {
            case DONE -> "all states are equal";
            case DIFFERENT ->
                check.digests().containsValue(StateReports.DAMAGED)
                        ? "a database is damaged or cannot be read: the status of its member has the reason, and what to do"
                        : "states differ: apply or save of the state machine is not deterministic, or the nodes run different"
                                + " releases, or a snapshot has not restored the state (a change in place despite replacingValues(), or a snapshot of Quorate 0.9.0),"
                                + " or a database is damaged or was changed by another program. A store that exports files must override inspect";
            default ->
                "not all members have answered: the missing ones are down or lagging; try again."
                        + " A degraded member never answers: its status says what to do."
                        + " During a move to a database, members with the other kind of state count as not answering";
        };
        return new Answer(outcome, false, table + verdict + "\n", Map.of("index", check.index(), "digests", digests));
    }

    /** Returns the result of a change. */
    static Answer of(Result result) {
        if (result instanceof Result.Done done) {
            Configuration now = done.configuration();
            return done(
                    "configuration " + now.id() + " of epoch " + now.epoch() + " under " + now.protocol() + ", voters "
                            + now.voterIds() + ", learners "
                            + now.learners().stream().map(Member::id).toList(),
                    Map.of("configuration", NodeValues.of(now)));
        }
        return result instanceof Result.Refused refused
                ? failed(refused.retry() ? Outcome.TRY_AGAIN : Outcome.REFUSED, refused.reason())
                : failed(Outcome.UNKNOWN, ((Result.Unknown) result).reason());
    }
}
