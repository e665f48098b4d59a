package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/**
 * One of everything that an application can store, with the answers that the writing release gave.
 *
 * @param label the beginning of all names, so that a cluster can hold several contents
 * @param line the result of a plain command
 * @param sessionResult the result of the session's second command, which the client has not confirmed
 * @param item an item of a map, with its version
 * @param fencingNumber the number of a lock that was released
 * @param own the content of the application's own state, beside the ledger; empty if it has none
 */
record StoredContent(
        String label, Line line, long session, String sessionResult, String item, long fencingNumber, String own) {
    private static final long TICK_MILLIS = 400;

    /** Writes through a node or a remote client, which holds a lock from then on. */
    static StoredContent write(Cluster cluster, Caller caller, String label) {
        Line line = Line.parse(caller.ask("append", label + ".plain"));
        long session = caller.number("open-session");
        caller.ask("append-in-session", cluster.name(), session, 1, label + ".first");
        String result = caller.ask("append-in-session", cluster.name(), session, 2, label + ".second");
        caller.ask("tick", label + ".running", TICK_MILLIS, false);
        caller.ask("tick", label + ".calendar", TICK_MILLIS, true);
        caller.ask("tick", label + ".daily", Duration.ofDays(1).toMillis(), false);
        caller.ask("add", label, 40);
        caller.ask("add", label, 2);
        caller.ask("put", label, "replaced");
        caller.ask("put", label, "value");
        String item = caller.ask("get", label);
        assertThat(item).startsWith("value of version ");
        long fencingNumber = caller.number("lock-and-release", label + ".released");
        caller.ask("hold", label + ".held");
        String own = "";
        if (cluster.application().isService()) {
            own = caller.ask("fill", label);
            assertThat(own).contains(label + " timer");
        }
        return new StoredContent(label, line, session, result, item, fencingNumber, own);
    }

    /** Asserts everything except the session, which a restored cluster does not continue. */
    void assertIsIn(Caller caller) {
        if (!own.isEmpty()) {
            assertThat(caller.ask("content", label)).as("the content %s", label).isEqualTo(own);
        }
        assertThat(caller.lines()).as("the ledger").contains(line, Line.parse(sessionResult));
        assertThat(caller.number("add", label, 0)).as("the counter %s", label).isEqualTo(42);
        assertThat(caller.ask("get", label)).as("the item %s", label).isEqualTo(item);
        assertThat(caller.ask("is-locked", label + ".held"))
                .as("the lock %s is still held", label)
                .isEqualTo("true");
        assertThat(caller.number("lock-and-release", label + ".released"))
                .as("the next fencing number")
                .isGreaterThan(fencingNumber);
        assertTimerFiresOnce(caller, label + ".running");
        assertTimerFiresOnce(caller, label + ".calendar");
        assertThat(Line.ticks(caller.lines(), label + ".daily"))
                .as("a timer that is not due")
                .containsExactly(1L);
    }

    private static void assertTimerFiresOnce(Caller caller, String series) {
        int before = Line.ticks(caller.lines(), series).size();
        List<Long> ticks = caller.await("fires the waiting timer of " + series)
                .until(() -> Line.ticks(caller.lines(), series), now -> now.size() > before);
        assertThat(ticks)
                .as("the timers of %s", series)
                .isEqualTo(LongStream.rangeClosed(1, ticks.size()).boxed().toList());
    }

    void assertSessionContinues(Cluster cluster, Caller caller) {
        assertThat(caller.ask("append-in-session", cluster.name(), session, 2, label + ".second"))
                .as("the result of a retry")
                .isEqualTo(sessionResult);
        caller.ask("append-in-session", cluster.name(), session, 3, label + ".third");
        assertThat(caller.lines())
                .extracting(Line::name)
                .containsOnlyOnce(label + ".first", label + ".second", label + ".third");
    }
}
