package io.quorate.cli;

import io.quorate.cli.Answer.Outcome;
import io.quorate.coordination.internal.HeldLock;
import io.quorate.coordination.internal.LeaseEnding;
import io.quorate.spi.logging.ForeignText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The answers of {@code quorate locks}. Any client can choose the name of a lock, so names are foreign text. */
final class LockAnswers {
    private LockAnswers() {}

    /** Returns the first locks, and says if there are more. */
    static Answer list(List<HeldLock> found, int limit) {
        List<HeldLock> locks = found.stream().limit(limit).toList();
        boolean hasMore = found.size() > limit;
        TextTable table = new TextTable("name", "number", "holder", "waiters");
        for (HeldLock lock : locks) {
            String number = lock.number() > 0 ? Long.toString(lock.number()) : "unknown";
            table.row(ForeignText.cut(lock.name()), number, lock.holder(), Long.toString(lock.waiters()));
        }
        String text = (locks.isEmpty() ? "no lock is held\n" : table.toString())
                + (hasMore ? "more locks are held: choose some with --prefix, or raise --limit\n" : "");
        List<?> values = locks.stream().map(LockAnswers::values).toList();
        return new Answer(Outcome.DONE, false, text, Map.of("locks", values, "more", hasMore));
    }

    /** The fencing number is a string, because many readers of JSON would round its 19 digits. */
    private static Map<String, Object> values(HeldLock lock) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", lock.name());
        values.put("name-is-cut", lock.isCut());
        values.put("waiters", lock.waiters());
        if (lock.number() > 0) {
            values.put("number", Long.toString(lock.number()));
        }
        values.put("address", lock.address().orElse(""));
        lock.process().ifPresent(process -> values.put("process", process));
        return values;
    }

    /** Returns the result of an attempt to end a lease. */
    static Answer ending(String name, long number, LeaseEnding.Result result) {
        String lock = ForeignText.cut(name);
        String lease = "the lease " + number + " of " + lock;
        String holder = result.lock().map(HeldLock::holder).orElse("");
        return switch (result.verdict()) {
            case ENDED -> Answer.done(lease + " has ended", Map.of("ended", true));
            case FREE -> Answer.done(lock + " is not held, so nothing was changed", Map.of("ended", false));
            case UNKNOWN ->
                Answer.failed(
                        Outcome.UNKNOWN, "the cluster has not confirmed the end of " + lease + "; repeat the command");
            case OTHER_HOLDER ->
                refused(lock + " is held with the number "
                        + result.lock().orElseThrow().number() + ", not " + number + " (holder: " + holder
                        + "). Nothing was changed; list the locks again");
            case ALIVE ->
                refused("the holder (" + holder + ") is alive: it has just renewed " + lease
                        + ". Stop that process, and repeat the command if the lock stays held");
            case NEEDS_FORCE ->
                refused("the holder of " + lease
                        + " does not renew regularly, as with ShedLock, so its silence does not show"
                        + " that it is dead. If you are sure that its process has ended, add --force");
            case UNSTEADY ->
                Answer.failed(
                        Outcome.TRY_AGAIN,
                        "the cluster was interrupted too often to show that the holder of " + lease
                                + " is dead. Nothing was changed; repeat the command when the cluster is healthy");
        };
    }

    private static Answer refused(String reason) {
        return Answer.failed(Outcome.REFUSED, reason);
    }
}
