package io.quorate.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.NodeId;
import io.quorate.api.Subscriber;
import io.quorate.internal.Tasks;
import io.quorate.internal.Texts;
import io.quorate.internal.format.Application;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LogCache;
import io.quorate.internal.log.LogWriter;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import io.quorate.spi.support.Ticks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The test plays the log and the applier, and runs each thread when it wants to. */
class SubscriptionsTest {
    private static final int SECOND = Ticks.ofMillis(1_000);

    private final Tasks loop = new Tasks();
    private final Tasks disk = new Tasks();
    private final Tasks threads = new Tasks();
    private final FakeStorage storage = new FakeStorage();
    private final CommandFormat commands = new Application<>(Texts.MACHINE).commands();
    /** The last index before the log. */
    private long base;

    private long last;
    private LogCache cache = new LogCache(0, 10_000);
    private Subscriptions subscriptions = subscriptions();

    /** Notes its calls, and throws at the first ones if it is told to. */
    private static final class Recorder implements Subscriber {
        final List<String> calls = new ArrayList<>();
        int failures;

        @Override
        public void applied(long index, Command<?, ?> command) {
            calls.add(index + ":" + ((Texts.Text) command).text());
            if (failures-- > 0) {
                throw new IllegalStateException("a failure that the test wants");
            }
        }

        @Override
        public void behind(long index) {
            calls.add("behind " + index);
        }
    }

    private Subscriptions subscriptions() {
        LogWriter writer = new LogWriter(storage, 0, disk, loop, System::nanoTime, failure -> {});
        return new Subscriptions(
                NodeId.of("n1"), commands, new EntryLoader(cache, writer), () -> base, 1_000, threads, loop);
    }

    private Recorder subscribe(long after) {
        Recorder recorder = new Recorder();
        subscriptions.open(after, recorder);
        loop.runAll();
        return recorder;
    }

    private void append(String... texts) throws IOException {
        EntryBlock.Builder block = new EntryBlock.Builder();
        for (int i = 0; i < texts.length; i++) {
            block.add(new Origin(NodeId.of("n1"), 1), last + 1 + i, encoded(texts[i]));
        }
        EntryBlock entries = block.build();
        cache.append(last + 1, entries);
        storage.write(new LogWrite(0, Mark.NONE, last + 1, List.of(entries), Map.of()));
        last += texts.length;
    }

    private byte[] encoded(String text) {
        return commands.encode(new Texts.Text(text));
    }

    private void apply(String... texts) throws IOException {
        append(texts);
        subscriptions.applied(last, Map.of());
    }

    private void runAll() {
        while (loop.size() + disk.size() + threads.size() > 0) {
            disk.runAll();
            threads.runAll();
            loop.runAll();
        }
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            subscriptions.tick();
            runAll();
        }
    }

    @Test
    void aSubscriberGetsTheCommandsAfterItsIndexOnceTheyAreApplied() throws IOException {
        apply("a", "b");
        append("c");
        Recorder recorder = subscribe(1);
        runAll();
        assertThat(recorder.calls).containsExactly("2:b");
        subscriptions.applied(3, Map.of());
        runAll();
        assertThat(recorder.calls).containsExactly("2:b", "3:c");
    }

    @Test
    void aSubscriberGetsWhatWasAppliedWhereThatDiffersFromTheLog() throws IOException {
        Recorder recorder = subscribe(0);
        append("a", "a again", "the number of a timer");
        subscriptions.applied(3, Map.of(2L, Optional.empty(), 3L, Optional.of(encoded("its command"))));
        runAll();
        assertThat(recorder.calls).containsExactly("1:a", "3:its command");
    }

    @Test
    void aFailedCallIsRepeatedAfterASecond() throws IOException {
        Recorder recorder = subscribe(0);
        recorder.failures = 1;
        apply("a", "b");
        runAll();
        ticks(SECOND - 1);
        assertThat(recorder.calls).containsExactly("1:a");
        ticks(1);
        assertThat(recorder.calls).containsExactly("1:a", "1:a", "2:b");
    }

    @Test
    void aSnapshotEndsASubscriptionAfterItsPresentBlock() throws IOException {
        Recorder recorder = subscribe(0);
        apply("a", "b");
        subscriptions.jumped(9);
        ticks(2);
        assertThat(recorder.calls).containsExactly("1:a", "2:b", "behind 9");
        assertThat(subscriptions.isEmpty()).isTrue();
    }

    @Test
    void theLogIsKeptOnlyForSubscribersThatItCanStillServe() throws IOException {
        apply("a", "b", "c", "d");
        base = 2;
        Recorder late = subscribe(1);
        Recorder inTime = subscribe(3);
        assertThat(subscriptions.keepAfter()).containsExactly(3L);
        runAll();
        assertThat(late.calls).containsExactly("behind 2");
        assertThat(inTime.calls).containsExactly("4:d");
    }

    @Test
    void subscribersReadTheDiskOneAtATime() throws IOException {
        append("a", "b");
        cache = new LogCache(last, 10_000);
        subscriptions = subscriptions();
        subscriptions.applied(last, Map.of());
        Recorder first = subscribe(0);
        Recorder second = subscribe(1);
        disk.runOne();
        loop.runAll();
        assertThat(threads.size()).as("subscribers with a block after one read").isOne();
        runAll();
        assertThat(first.calls).containsExactly("1:a", "2:b");
        assertThat(second.calls).containsExactly("2:b");
    }

    @Test
    void theEndOfTheReplicaStopsABlockThatIsUnderWay() throws IOException {
        Recorder recorder = subscribe(0);
        apply("a");
        subscriptions.end();
        Recorder later = subscribe(0);
        ticks(2);
        assertThat(recorder.calls).isEmpty();
        assertThat(later.calls).isEmpty();
    }
}
