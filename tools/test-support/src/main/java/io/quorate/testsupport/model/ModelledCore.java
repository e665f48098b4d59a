package io.quorate.testsupport.model;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Mark;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Protocol;
import io.quorate.spi.ReadPermit;
import io.quorate.spi.Ready;
import io.quorate.spi.Status;
import io.quorate.spi.support.Invariant;
import io.quorate.testsupport.model.ModelRun.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * A core that compares each of its steps with a model. A step is one input with the change that it causes. A subclass
 * translates it into actions of the model.
 *
 * @param <S> the type of the model's state
 * @param <V> the observed state of the core; immutable
 */
public abstract class ModelledCore<S, V> implements Protocol {
    /** An input that has no message, for instance a tick. */
    private record Cause<V>(Object input, V before, V after) {
        @Override
        public String toString() {
            return input + "\n  before: " + before + "\n  after: " + after;
        }
    }

    private final NodeId self;
    private final Protocol core;
    private final ModelRun<S> run;

    /** The check of the index for each open read. */
    private final Map<Long, LongConsumer> reads = new TreeMap<>();

    /** The reads of followers in this turn, each with the check that applies if the core asks no other node. */
    private final Map<Long, Runnable> followerReads = new TreeMap<>();

    private List<Step<S>> steps = new ArrayList<>();
    private V seen;
    private Object cause = "start";

    /**
     * Begins to observe a core.
     *
     * @param self the node
     * @param core the new core
     * @param run the model, which the cores of a cluster share
     * @param seen the state that the core has found on its disk
     */
    protected ModelledCore(NodeId self, Protocol core, ModelRun<S> run, V seen) {
        this.self = self;
        this.core = core;
        this.run = run;
        this.seen = seen;
    }

    /**
     * Returns the present state of the core.
     *
     * @param before the state after the last input
     * @return the state; the same object if nothing has changed
     */
    protected abstract V observe(V before);

    /**
     * Translates a change into actions of the model.
     *
     * @param input the message or the mark of a snapshot; a text for other inputs
     * @param before the state before the input
     * @param after the state after it
     */
    protected abstract void changed(Object input, V before, V after);

    /**
     * Translates a message into an action or a check of the model.
     *
     * @param outgoing a message that the core sends
     * @return the action
     */
    protected abstract UnaryOperator<S> sent(Outgoing outgoing);

    /**
     * Compares the disk that this core has found with the model.
     *
     * @param found the first state of the core
     * @param model a state of the model
     * @return true if the model has the same disk for this node
     */
    protected abstract boolean isDisk(V found, S model);

    /**
     * Adds the disk of a node that enters the epoch to the model. The node may have downloaded decided entries before.
     *
     * @param found the first state of the core
     * @param model the state of the model
     * @return the next state
     */
    protected abstract S opened(V found, S model);

    /**
     * Adds a disk that a test has written to the model.
     *
     * @param found the first state of the core
     * @param model the state of the model
     * @return the next state
     */
    protected abstract S given(V found, S model);

    /**
     * Removes the rules that hold only if all nodes keep their disks.
     *
     * @param model the state of the model
     * @return the next state
     */
    protected abstract S withLostWrites(S model);

    /**
     * Checks the index of a granted read. By default, each index passes.
     *
     * @param model the state of the model when the request arrived
     * @param leader the state of the core at that time
     * @param index the granted index
     */
    protected void checkReadIndex(S model, V leader, long index) {}

    /**
     * Checks a read of a follower that the core has granted without asking another node. By default, each read passes.
     *
     * @param model the state of the model when the request arrived
     * @param leader the state of the core at that time
     * @param follower the node that asked
     * @param round the round in its request
     */
    protected void checkEarlyRead(S model, V leader, NodeId follower, Ballot round) {}

    /** True if an earlier core of this node knows that one of its writes is on disk. */
    final boolean hasWritten() {
        return run.hasWritten(self);
    }

    /** Begins to follow a core on a disk that a test has written. */
    final void replace() {
        run.replaced(self, model -> given(seen, model));
    }

    /** Begins to follow the first core of a node in this epoch. */
    final void open() {
        run.replaced(self, model -> opened(seen, model));
    }

    /**
     * Begins to follow the core. Notes what the core has changed since it found its disk.
     *
     * @param isImage true if the disk may lack the newest writes
     */
    final void start(boolean isImage) {
        if (!run.restarted(self, model -> isDisk(seen, model))) {
            Invariant.check(
                    isImage,
                    () -> self + " finds a disk that it did not write\n  disk: " + seen + "\n  model: " + run.state());
            run.replaced(self, model -> given(seen, withLostWrites(model)));
        }
        follow("start");
    }

    /**
     * Takes an action that counts immediately, because messages about it do not wait for the disk.
     *
     * @param action the action
     */
    protected final void atOnce(UnaryOperator<S> action) {
        run.take(self, new Step<>(cause, action));
    }

    /**
     * Takes an action when the writes of the core are on disk.
     *
     * @param action the action
     */
    protected final void whenDurable(UnaryOperator<S> action) {
        steps.add(new Step<>(cause, action));
    }

    private void follow(Object input) {
        V before = seen;
        seen = observe(before);
        cause = new Cause<>(input, before, seen);
        changed(input, before, seen);
    }

    @Override
    public Ready ready() {
        Ready ready = core.ready();
        for (Outgoing outgoing : ready.send()) {
            cause = outgoing;
            atOnce(sent(outgoing));
        }
        for (Outgoing outgoing : ready.sendWhenDurable()) {
            cause = outgoing;
            whenDurable(sent(outgoing));
        }
        ready.reads().forEach(this::answered);
        followerReads.clear();
        if (!steps.isEmpty()) {
            run.write(self, ready.batch(), steps);
            steps = new ArrayList<>();
        }
        return ready;
    }

    @Override
    public void persisted(long batch) {
        run.written(self, batch);
        core.persisted(batch);
        follow("persisted " + batch);
    }

    @Override
    public void tick() {
        core.tick();
        follow("tick");
    }

    @Override
    public int idleTicks() {
        return core.idleTicks();
    }

    @Override
    public void receive(NodeId from, Message message) {
        core.receive(from, message);
        follow(message);
    }

    @Override
    public void connected(NodeId peer) {
        core.connected(peer);
        follow("connected");
    }

    private Admission asked(String input, Admission answer) {
        follow(input);
        return answer;
    }

    @Override
    public Admission propose(EntryRange batch) {
        return asked("propose", core.propose(batch));
    }

    @Override
    public Admission reconfigure(Configuration next) {
        return asked("reconfigure", core.reconfigure(next));
    }

    @Override
    public Admission transferLeadership(NodeId to) {
        return asked("transferLeadership", core.transferLeadership(to));
    }

    @Override
    public Admission readIndex(long request) {
        return noteRead(request, core.readIndex(request));
    }

    @Override
    public Admission readIndex(long request, NodeId follower, Ballot round) {
        S model = run.state();
        V leader = seen;
        followerReads.put(request, () -> checkEarlyRead(model, leader, follower, round));
        return noteRead(request, core.readIndex(request, follower, round));
    }

    private Admission noteRead(long request, Admission answer) {
        S model = run.state();
        V leader = seen;
        if (answer == Admission.ACCEPTED) {
            reads.put(request, index -> checkReadIndex(model, leader, index));
        }
        return answer;
    }

    private void answered(ReadPermit permit) {
        LongConsumer check = reads.remove(permit.request());
        if (check != null && permit.granted()) {
            cause = permit;
            atOnce(model -> {
                followerReads.getOrDefault(permit.request(), () -> {}).run();
                check.accept(permit.index());
                return model;
            });
        }
    }

    @Override
    public void awaitedBy(NodeId follower) {
        core.awaitedBy(follower);
        follow("awaitedBy");
    }

    @Override
    public Mark mark(long index) {
        return core.mark(index);
    }

    @Override
    public void compacted(long index) {
        core.compacted(index);
        follow("compacted");
    }

    @Override
    public boolean continueFrom(Mark mark, Configuration configuration) {
        boolean installed = core.continueFrom(mark, configuration);
        follow(installed ? mark : "refused snapshot");
        return installed;
    }

    @Override
    public Status status() {
        return core.status();
    }
}
