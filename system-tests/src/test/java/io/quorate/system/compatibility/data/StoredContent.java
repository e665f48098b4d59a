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
 */
record StoredContent(String label, Line line, long session, String sessionResult, String item, long fencingNumber) {
    private static final long TICK_MILLIS = 100;

    /** Writes through n1, which holds a lock from then on. */
    static StoredContent write(Cluster cluster, String label) {
        Node node = cluster.node(1);
        Line line = Line.parse(node.ask("append", label + ".plain"));
        long session = node.number("open-session");
        node.ask("append-in-session", cluster.name(), session, 1, label + ".first");
        String result = node.ask("append-in-session", cluster.name(), session, 2, label + ".second");
        node.ask("tick", label + ".running", TICK_MILLIS, false);
        node.ask("tick", label + ".calendar", TICK_MILLIS, true);
        node.ask("tick", label + ".daily", Duration.ofDays(1).toMillis(), false);
        node.ask("add", label, 40);
        node.ask("add", label, 2);
        node.ask("put", label, "replaced");
        node.ask("put", label, "value");
        String item = node.ask("get", label);
        assertThat(item).startsWith("value of version ");
        long fencingNumber = node.number("lock-and-release", label + ".released");
        node.ask("hold", label + ".held");
        return new StoredContent(label, line, session, result, item, fencingNumber);
    }

    /** Asserts everything except the session, which a restored cluster does not continue. */
    void assertIsIn(Node node) {
        assertThat(node.lines()).as("the ledger").contains(line, Line.parse(sessionResult));
        assertThat(node.number("add", label, 0)).as("the counter %s", label).isEqualTo(42);
        assertThat(node.ask("get", label)).as("the item %s", label).isEqualTo(item);
        assertThat(node.ask("is-locked", label + ".held"))
                .as("the lock %s is still held", label)
                .isEqualTo("true");
        assertThat(node.number("lock-and-release", label + ".released"))
                .as("the next fencing number")
                .isGreaterThan(fencingNumber);
        assertTimerFiresOnce(node, label + ".running");
        assertTimerFiresOnce(node, label + ".calendar");
        assertThat(Line.ticks(node.lines(), label + ".daily"))
                .as("a timer that is not due")
                .containsExactly(1L);
    }

    private static void assertTimerFiresOnce(Node node, String series) {
        int before = Line.ticks(node.lines(), series).size();
        List<Long> ticks = node.await("fires the waiting timer of " + series)
                .until(() -> Line.ticks(node.lines(), series), now -> now.size() > before);
        assertThat(ticks)
                .as("the timers of %s", series)
                .isEqualTo(LongStream.rangeClosed(1, ticks.size()).boxed().toList());
    }

    void assertSessionContinues(Cluster cluster) {
        Node node = cluster.node(2);
        assertThat(node.ask("append-in-session", cluster.name(), session, 2, label + ".second"))
                .as("the result of a retry")
                .isEqualTo(sessionResult);
        node.ask("append-in-session", cluster.name(), session, 3, label + ".third");
        assertThat(node.lines())
                .extracting(Line::name)
                .containsOnlyOnce(label + ".first", label + ".second", label + ".third");
    }
}
