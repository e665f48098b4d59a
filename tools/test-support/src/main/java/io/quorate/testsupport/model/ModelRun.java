package io.quorate.testsupport.model;

import io.quorate.api.NodeId;
import io.quorate.spi.support.Invariant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The state of a model that follows the cores of one epoch. A step that writes counts when it is on disk, because a
 * crash can undo it until then.
 *
 * @param <S> the type of the state
 */
public final class ModelRun<S> {
    /** A step of a core: an action of the model, with the reason for it. */
    record Step<S>(Object cause, UnaryOperator<S> action) {}

    private record Batch<S>(long number, List<Step<S>> steps) {}

    private final Map<NodeId, Deque<Batch<S>>> unwritten = new TreeMap<>();
    private final Set<NodeId> writers = new TreeSet<>();
    private S state;
    private boolean ended;

    /**
     * Creates the run of an epoch.
     *
     * @param first the state before the first step
     */
    public ModelRun(S first) {
        state = first;
    }

    /**
     * Returns the present state of the model.
     *
     * @return the state after all steps that count
     */
    public S state() {
        return state;
    }

    /** Ends all checks. */
    public void end() {
        ended = true;
    }

    void take(NodeId node, Step<S> step) {
        if (ended) {
            return;
        }
        try {
            state = step.action.apply(state);
        } catch (BrokenRule e) {
            throw new Invariant.Violation(
                    node + " breaks the rule " + e.getMessage() + "\n  step: " + step.cause + "\n  model: " + state);
        }
    }

    void write(NodeId node, long batch, List<Step<S>> steps) {
        unwritten.computeIfAbsent(node, any -> new ArrayDeque<>()).add(new Batch<>(batch, steps));
    }

    /** Notes that a node knows of its write. Takes the steps of all batches up to this number. */
    void written(NodeId node, long batch) {
        writers.add(node);
        takeUpTo(node, batch);
    }

    /** True if a node knows that one of its writes is on disk. */
    boolean hasWritten(NodeId node) {
        return writers.contains(node);
    }

    private void takeUpTo(NodeId node, long batch) {
        Deque<Batch<S>> batches = unwritten.getOrDefault(node, new ArrayDeque<>());
        while (!batches.isEmpty() && batches.peek().number <= batch) {
            batches.remove().steps.forEach(step -> take(node, step));
        }
    }

    /**
     * Continues with the disk that a new process of a node has found. The last batches of the earlier process may be on
     * it, although that process did not learn of it.
     *
     * @param node the node
     * @param isFound true if the model has the found disk for this node
     * @return false if the node never wrote such a disk
     */
    public boolean restarted(NodeId node, Predicate<S> isFound) {
        Deque<Batch<S>> batches = unwritten.getOrDefault(node, new ArrayDeque<>());
        while (!ended && !isFound.test(state) && !batches.isEmpty()) {
            takeUpTo(node, batches.element().number);
        }
        batches.clear();
        return ended || isFound.test(state);
    }

    /**
     * Continues with a disk that a test has written.
     *
     * @param node the node
     * @param disk changes the disk of the node in the model
     */
    public void replaced(NodeId node, UnaryOperator<S> disk) {
        unwritten.remove(node);
        take(node, new Step<>("test", disk));
    }
}
