package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.internal.format.AnswerReader;
import io.quorate.internal.lanes.Backpressure;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.messages.RemoteAnswer.Value;
import io.quorate.internal.messages.RemoteRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sends the commands of one session in order, many at a time. If one of them gets no final answer, the stream waits for
 * the answers to all others, and then continues with the first open command.
 *
 * <p>Each request says that all sequences before the first open command are settled. So a command that has ended without
 * being applied leaves no gap, and can never be applied after a later one.
 */
abstract class CommandStream implements CallSource {
    /** The cluster keeps a result until a later request settles it, and forgets a session whose results are too large. */
    private static final int UNSETTLED_BYTES = 2 << 20;

    /** The least that a result counts for, because the cluster keeps more than its bytes. */
    private static final int LEAST_RESULT_BYTES = 256;

    private static final int FIRST_WINDOW = 8;

    /** A command without a final answer. */
    abstract class Entry<R> implements RemoteCall {
        private final Command<?, R> command;
        private final ByteBuffer bytes;
        long sequence;
        /** True if a request whose fate is unknown may have been applied, or may still be. */
        private boolean isUncertain;

        private boolean isUnderWay;
        private boolean isDone;
        private long sentAt;
        boolean wasSent;
        /** Reads the result; null before it has arrived. */
        private AnswerReader reader;
        /** The reason of the last attempt without success. */
        String obstacle = "";

        Entry(Command<?, R> command, byte[] bytes) {
            this.command = command;
            this.bytes = ByteBuffer.wrap(bytes);
        }

        /** Handles an answer. It {@linkplain #finish finishes} the command, or lets the stream {@linkplain #repeat repeat}. */
        abstract void judge(RemoteAnswer answer);

        /** Tells the caller that this client has stopped trying. */
        abstract void giveUp(String reason);

        boolean mayBeApplied() {
            return isUncertain || isUnderWay;
        }

        /** Decodes the result. This runs code of the application. */
        @SuppressWarnings("unchecked") // The format is that of the command's result.
        R result(Value value) {
            return value.value().isEmpty()
                    ? null
                    : (R) reader.result(
                            command, value.index(), value.value().get().array());
        }

        @Override
        public RemoteRequest request(long id) {
            isUnderWay = true;
            underWay++;
            sentAt = core.now();
            wasSent = true;
            long settled = first().sequence - 1;
            kept.sent(settled);
            return new RemoteRequest.Propose(id, session, sequence, settled, bytes);
        }

        @Override
        public Class<?> type() {
            return command.getClass();
        }

        @Override
        public void answered(RemoteAnswer answer) {
            isUnderWay = false;
            heard();
            if (answer instanceof Value value) {
                reader = core.contact.reader();
                adapt(value.bytes());
                NodeLink link = core.contact.open();
                if (link != null) {
                    pressure.besideLeases(link.hasLeases());
                    pressure.answered(Backpressure.micros(core.now() - sentAt), link.takeWorkMicros(), underWay + 1);
                }
            } else if (answer instanceof Failure failure) {
                isUncertain |= failure.cause() == Cause.UNCERTAIN;
                obstacle = failure.reason().isEmpty() ? obstacle : failure.reason();
            }
            if (!isDone) {
                judge(answer);
                if (answer instanceof Value) {
                    kept.answered(
                            first() == null ? sequence : Math.min(sequence, first().sequence - 1), core.contact.open());
                }
            }
            returned();
        }

        @Override
        public void lost() {
            isUnderWay = false;
            isUncertain = true;
            pressure.reroute();
            repeat(0);
            returned();
        }

        void finish() {
            isDone = true;
            core.release(bytes.remaining());
        }
    }

    final ClientCore core;
    /** The number of the session; 0 while there is none. */
    long session;
    /** The sequence of the next new command. */
    long nextSequence;

    final KeptResults kept = new KeptResults();
    final Backpressure pressure = Backpressure.ofCommands();

    /** The commands that were sent since the stream last went back, in order. Finished ones leave from the front. */
    private final Deque<Entry<?>> sent = new ArrayDeque<>();
    /** The commands after them. */
    private final Deque<Entry<?>> unsent = new ArrayDeque<>();

    private int underWay;
    /** The limit on {@link #underWay}. It grows with each small result. */
    private int window = FIRST_WINDOW;

    private boolean mustGoBack;
    private long notBefore;

    CommandStream(ClientCore core, long session, long nextSequence) {
        this.core = core;
        this.session = session;
        this.nextSequence = nextSequence;
    }

    /** Adds a command whose memory is reserved. */
    void add(Entry<?> entry) {
        entry.sequence = nextSequence++;
        unsent.add(entry);
        core.ready(this);
    }

    /** Returns the first open command; null if there is none. */
    Entry<?> first() {
        Entry<?> first = firstOf(sent);
        return first != null ? first : firstOf(unsent);
    }

    private static Entry<?> firstOf(Deque<Entry<?>> entries) {
        while (!entries.isEmpty() && entries.peek().isDone) {
            entries.remove();
        }
        return entries.peek();
    }

    /** False if the commands never wait for {@link Backpressure}, and are never refused by it. */
    boolean isPaced() {
        return true;
    }

    /** Returns the number of commands that wait to be sent. */
    int unsent() {
        return unsent.size();
    }

    /** Returns the next command to send; null if there is none. */
    Entry<?> firstUnsent() {
        return firstOf(unsent);
    }

    /** Gives the commands that were never sent new sequences, from a first one on. */
    void renumberUnsent(long first) {
        nextSequence = first;
        unsent.forEach(entry -> entry.sequence = nextSequence++);
    }

    /** Returns all open commands, in order. */
    List<Entry<?>> open() {
        return Stream.concat(sent.stream(), unsent.stream())
                .filter(entry -> !entry.isDone)
                .toList();
    }

    /** Ends a command without an answer. */
    void abandon(Entry<?> entry, String reason) {
        entry.finish();
        entry.giveUp(reason);
    }

    /** Sends the open commands again, after a pause, and after the answers that are still to come. */
    void repeat(int pauseTicks) {
        mustGoBack = true;
        notBefore = Math.max(notBefore, core.now() + pauseTicks);
    }

    /** Repeats after an answer that is not final. A command that came too early only waits for those before it. */
    void repeatAfter(RemoteAnswer answer) {
        boolean isAhead = answer instanceof Failure failure && failure.cause() == Cause.AHEAD;
        repeat(isAhead ? 1 : ClientCore.RETRY_TICKS);
    }

    private void adapt(int resultBytes) {
        window = Math.max(1, Math.min(window + 1, UNSETTLED_BYTES / keptBytes(resultBytes)));
    }

    /** Returns the memory for which a result counts until it is settled. */
    static int keptBytes(int resultBytes) {
        return Math.max(LEAST_RESULT_BYTES, resultBytes);
    }

    private void returned() {
        if (--underWay == 0) {
            quiet();
        } else if (!unsent.isEmpty()) {
            core.ready(this);
        }
    }

    /** Called for each answer. */
    void heard() {}

    /** Called when no command is under way any more. */
    void quiet() {
        if (first() != null) {
            core.ready(this);
        }
    }

    boolean isQuiet() {
        return underWay == 0;
    }

    @Override
    public void tick() {
        pressure.tick(isPaced() ? unsent.size() : 0);
        if (isQuiet() && (first() == null ? kept.idle(core.contact.serving()) : mustGoBack)) {
            core.ready(this);
        }
    }

    @Override
    public RemoteCall next() {
        return first() == null ? kept.next(session, core.contact.serving()) : nextCommand();
    }

    private boolean hasRoom() {
        return underWay < window && (underWay < pressure.window() || !isPaced());
    }

    private RemoteCall nextCommand() {
        if (mustGoBack) {
            if (!isQuiet() || core.now() < notBefore) {
                return null;
            }
            mustGoBack = false;
            while (!sent.isEmpty()) {
                unsent.addFirst(sent.removeLast());
            }
        }
        Entry<?> next = hasRoom() ? firstOf(unsent) : null;
        // After a gap, a command would come too early, until all before it are settled.
        if (next == null || (firstOf(sent) != null && sent.peekLast().sequence + 1 != next.sequence)) {
            return null;
        }
        sent.add(unsent.remove());
        return next;
    }

    @Override
    public void end(String reason) {
        open().forEach(entry -> abandon(entry, reason));
    }
}
