package io.quorate.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.Tasks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandInboxTest {
    private static final CommandInbox.Batch ENOUGH = new CommandInbox.Batch(96 << 10, 500);

    private final Tasks loop = new Tasks();
    private final List<Pending> taken = new ArrayList<>();
    private final CommandInbox inbox = new CommandInbox(loop, taken::add);

    private PendingCommand add(long bytes, int micros) {
        PendingCommand command = new PendingCommand(new byte[(int) bytes], 1);
        command.began = micros;
        inbox.add(command);
        loop.runAll();
        return command;
    }

    @Test
    void batchedCommandsWaitForTheLoopAndKeepTheirOrder() {
        inbox.beginBatching(ENOUGH);
        PendingCommand first = add(1, 0);
        PendingCommand second = add(1, 0);
        assertThat(taken).isEmpty();
        inbox.endBatching();
        assertThat(taken).containsExactly(first, second);
        PendingCommand third = add(1, 0);
        assertThat(taken).containsExactly(first, second, third);
    }

    @Test
    void eachLargeBatchWakesTheLoop() {
        inbox.beginBatching(ENOUGH);
        for (int batch = 0; batch < 2; batch++) {
            add(ENOUGH.bytes() / 2, 0);
            assertThat(taken).hasSize(2 * batch);
            add(ENOUGH.bytes() / 2, 0);
            assertThat(taken).hasSize(2 * batch + 2);
        }
    }

    @Test
    void aTaskOfTheLoopEndsEvenIfClientsAddCommandsAsFastAsItTakesThem() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        List<CommandInbox> refilled = new ArrayList<>();
        refilled.add(new CommandInbox(tasks::add, command -> {
            taken.add(command);
            if (taken.size() < 3 * CommandInbox.MAX_PER_TASK) {
                refilled.get(0).add(command);
            }
        }));
        refilled.get(0).add(new PendingCommand(new byte[0], 1));
        tasks.remove().run();
        assertThat(taken).hasSize(CommandInbox.MAX_PER_TASK);
        assertThat(tasks).hasSize(1);
    }

    @Test
    void theCloseTakesCommandsWhoseTaskHasNotReachedTheLoop() {
        CommandInbox delayed = new CommandInbox(task -> {}, taken::add);
        delayed.add(new PendingCommand(new byte[0], 1));
        delayed.add(new PendingCommand(new byte[0], 1));
        delayed.close();
        assertThat(taken).hasSize(2);
    }

    @Test
    void afterTheCloseNoCommandReliesOnTheTaskOfAnotherCaller() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        CommandInbox closed = new CommandInbox(tasks::add, taken::add);
        closed.close();
        closed.add(new PendingCommand(new byte[0], 1));
        closed.add(new PendingCommand(new byte[0], 1));
        assertThat(tasks).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Integer.MAX_VALUE})
    void anOldBatchWakesTheLoopEvenIfTheClockWrapsAround(int micros) {
        inbox.beginBatching(ENOUGH);
        add(1, micros);
        add(1, micros + ENOUGH.micros() - 1);
        assertThat(taken).isEmpty();
        add(1, micros + ENOUGH.micros());
        assertThat(taken).hasSize(3);
    }
}
