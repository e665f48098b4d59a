package io.quorate.raft;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.raft.RaftModel.Node;
import io.quorate.raft.RaftModel.Term;
import io.quorate.raft.RaftModel.Voters;
import io.quorate.testsupport.model.Exploration;
import io.quorate.testsupport.model.Exploration.Step;
import io.quorate.testsupport.model.Fingerprint;
import io.quorate.testsupport.model.ModelLog;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Lists the steps of {@link RaftModel} for an exploration. The steps include wrong ones, which the rules must refuse: an
 * exploration without a rule then finds the damage.
 *
 * @param first the first state
 * @param candidates the nodes that may ask for votes in each term, beginning with term 1
 * @param entries the number of entries that all leaders together may append, in addition to the first one of each term
 * @param changes the voters that leaders may configure
 * @param askers the nodes that may decide early and read; each one multiplies the number of states
 */
record RaftExploration(
        RaftModel first, List<List<NodeId>> candidates, int entries, List<Voters> changes, List<NodeId> askers)
        implements Exploration.Model<RaftModel> {
    @Override
    public List<Step<RaftModel>> steps(RaftModel model) {
        Set<NodeId> nodes = model.nodes().keySet();
        List<Step<RaftModel>> steps = new ArrayList<>();
        for (long term = 1; term <= candidates.size(); term++) {
            for (NodeId candidate : candidates.get((int) term - 1)) {
                elect(model, term, candidate, steps);
            }
            if (model.term(term).leader().isPresent()) {
                append(model, term, steps);
                if (!askers.isEmpty()) {
                    answer(model, term, steps);
                    follow(model, term, steps);
                }
                for (NodeId node : nodes) {
                    replicate(model, term, node, steps);
                }
            }
        }
        nodes.forEach(node -> restore(model, node, steps));
        askers.forEach(node -> ask(model, node, steps));
        return steps;
    }

    private static void ask(RaftModel model, NodeId id, List<Step<RaftModel>> steps) {
        if (model.known().read().isEmpty() && model.known().applied().last() > 0) {
            steps.add(new Step<>(() -> id + " begins a read", () -> model.ask(id)));
        }
        Node disk = model.nodes().get(id);
        for (ModelLog memory :
                new LinkedHashSet<>(List.of(disk.log(), model.term(disk.term()).log()))) {
            LongStream.rangeClosed(1, memory.last())
                    .forEach(index -> steps.add(new Step<>(
                            () -> id + " decides " + memory.upTo(index) + " early",
                            () -> model.complete(id, memory, index))));
        }
    }

    private void answer(RaftModel model, long term, List<Step<RaftModel>> steps) {
        steps.add(new Step<>(() -> "leader " + term + " decides", () -> model.announce(term, model.agreed(term))));
        for (long end = 0; end <= model.term(term).log().last(); end++) {
            long index = end;
            if (index > model.known().leaderIndex(term)) {
                askers.forEach(id -> steps.add(new Step<>(
                        () -> "leader " + term + " holds " + index + " for " + id, () -> model.hold(term, id, index))));
            }
            if (model.known().read().isPresent()) {
                steps.add(new Step<>(() -> "leader " + term + " grants " + index, () -> model.grant(term, index)));
            }
        }
    }

    /** Delivers each decision of a leader, whichever of its appends have arrived or are durable. */
    private void follow(RaftModel model, long term, List<Step<RaftModel>> steps) {
        ModelLog sent = model.term(term).log();
        Set<ModelLog> memories = new LinkedHashSet<>(List.of(sent));
        askers.forEach(id -> memories.add(model.nodes().get(id).log()));
        for (long index = 1; index <= model.known().leaderIndex(term); index++) {
            Position announced = RaftModel.end(sent.upTo(index));
            memories.forEach(memory -> steps.add(new Step<>(
                    () -> "a follower with " + memory + " is told of " + announced,
                    () -> model.follow(memory, announced))));
        }
    }

    private static void elect(RaftModel model, long term, NodeId candidate, List<Step<RaftModel>> steps) {
        steps.add(new Step<>(() -> candidate + " campaigns in term " + term, () -> model.campaign(candidate, term)));
        if (model.term(term).candidates().containsKey(candidate)) {
            for (NodeId voter : model.nodes().keySet()) {
                steps.add(new Step<>(
                        () -> voter + " votes for " + candidate + " in term " + term,
                        () -> in(model, voter, term).vote(voter, term, candidate)));
            }
            ModelLog log = model.term(term).log(candidate);
            steps.add(new Step<>(
                    () -> candidate + " leads term " + term,
                    () -> model.lead(candidate, term, log).append(term, log.then(term, EntryKind.NOOP))));
        }
    }

    /** Returns the model after a node has entered a term, unless it is in that term or in a higher one. */
    private static RaftModel in(RaftModel model, NodeId node, long term) {
        return model.nodes().get(node).term() < term ? model.enter(node, term) : model;
    }

    private void append(RaftModel model, long term, List<Step<RaftModel>> steps) {
        int created = 0;
        for (Map.Entry<Long, Term> one : model.terms().entrySet()) {
            created += Math.max(0, one.getValue().log().count(one.getKey()) - 1);
        }
        if (created >= entries) {
            return;
        }
        ModelLog log = model.term(term).log();
        List<ModelLog> next = List.of(
                log.then(term, EntryKind.COMMAND),
                log.then(term, EntryKind.STOP_SIGN),
                log.upTo(log.last() - 1).then(term, EntryKind.COMMAND));
        next.forEach(one ->
                steps.add(new Step<>(() -> "leader " + term + " appends " + one, () -> model.append(term, one))));
        ModelLog configured = log.then(term, EntryKind.CONFIGURATION);
        changes.forEach(voters -> steps.add(new Step<>(
                () -> "leader " + term + " appends " + voters, () -> model.configure(term, configured, voters))));
    }

    private static void replicate(RaftModel model, long term, NodeId id, List<Step<RaftModel>> steps) {
        ModelLog own = model.nodes().get(id).log();
        for (long end = 1; end <= model.term(term).log().last(); end++) {
            long last = end;
            ModelLog sent = model.term(term).log().upTo(last);
            // Right is the first one if both logs differ, and otherwise the second one.
            for (ModelLog log : new LinkedHashSet<>(List.of(sent, own, sent.then(own)))) {
                steps.add(new Step<>(() -> id + " accepts " + sent + " in term " + term + " as " + log, () -> {
                    RaftModel next = in(model, id, term);
                    return (log.equals(own) ? next : next.write(id, term, log)).accept(id, term, last);
                }));
            }
        }
    }

    private static void restore(RaftModel model, NodeId id, List<Step<RaftModel>> steps) {
        ModelLog own = model.nodes().get(id).log();
        for (long end = 1; end <= model.decided().last(); end++) {
            long last = end;
            ModelLog snapshot = model.decided().upTo(last);
            for (ModelLog log : List.of(snapshot, snapshot.then(own))) {
                steps.add(new Step<>(
                        () -> id + " restores " + snapshot + " and has " + log, () -> model.restore(id, last, log)));
            }
        }
    }

    @Override
    public Optional<String> violation(RaftModel before, RaftModel after) {
        return after.violation(before);
    }

    @Override
    public void write(RaftModel model, Fingerprint out) {
        for (Node disk : model.nodes().values()) {
            out.add(disk.term()).add(code(disk.vote())).add(disk.log());
        }
        model.terms().forEach((number, term) -> {
            out.add(number).add(code(term.leader())).add(term.log());
            term.candidates()
                    .forEach((node, one) -> out.add(node.hashCode())
                            .add(one.log())
                            .add(one.votes().hashCode()));
            term.accepted().forEach((node, last) -> out.add(node.hashCode()).add(last));
        });
        model.voters()
                .forEach(
                        (entry, one) -> out.add(entry.term()).add(entry.index()).add(changes.indexOf(one)));
        out.add(model.decided());
        model.known().write(out);
    }

    private static int code(Optional<NodeId> node) {
        return node.map(NodeId::hashCode).orElse(0);
    }
}
