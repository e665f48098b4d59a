package io.quorate.omnipaxos;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.omnipaxos.PaxosModel.Node;
import io.quorate.spi.Ballot;
import io.quorate.testsupport.model.Exploration;
import io.quorate.testsupport.model.Exploration.Step;
import io.quorate.testsupport.model.Fingerprint;
import io.quorate.testsupport.model.ModelLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Lists the steps of {@link PaxosModel} for an exploration. The steps include wrong ones, which the rules must refuse:
 * an exploration without a rule then finds the damage.
 *
 * @param first the first state
 * @param ballots the ballots that their owners may prepare
 * @param entries the number of commands and stop-signs that each leader may append
 * @param askers the nodes that may decide early and read; each one multiplies the number of states
 */
record PaxosExploration(PaxosModel first, List<Ballot> ballots, int entries, List<NodeId> askers)
        implements Exploration.Model<PaxosModel> {
    @Override
    public List<Step<PaxosModel>> steps(PaxosModel model) {
        List<Step<PaxosModel>> steps = new ArrayList<>();
        for (Ballot ballot : ballots) {
            lead(model, ballot, steps);
            if (!askers.isEmpty()) {
                model.sent(ballot).log().ifPresent(log -> answer(model, ballot, log, steps));
                askers.forEach(node -> follow(model, node, ballot, steps));
            }
            model.sent(ballot)
                    .log()
                    .filter(log -> log.count(ballot.number()) < entries)
                    .ifPresent(log -> append(model, ballot, log, steps));
            for (NodeId node : model.nodes().keySet()) {
                steps.add(new Step<>(() -> node + " promises " + ballot, () -> model.promise(node, ballot)));
                model.sent(ballot).log().ifPresent(log -> accept(model, node, ballot, log, steps));
            }
        }
        model.nodes().keySet().forEach(node -> restore(model, node, steps));
        askers.forEach(node -> ask(model, node, steps));
        return steps;
    }

    private static void ask(PaxosModel model, NodeId id, List<Step<PaxosModel>> steps) {
        if (model.known().read().isEmpty() && model.known().applied().last() > 0) {
            steps.add(new Step<>(() -> id + " begins a read", () -> model.ask(id)));
        }
        Node disk = model.nodes().get(id);
        for (ModelLog memory :
                List.of(disk.log(), model.sent(disk.promise()).log().orElse(ModelLog.EMPTY))) {
            LongStream.rangeClosed(1, memory.last())
                    .mapToObj(memory::upTo)
                    .forEach(log -> steps.add(new Step<>(
                            () -> id + " decides " + log + " early", () -> model.complete(id, disk.promise(), log))));
        }
    }

    private void answer(PaxosModel model, Ballot ballot, ModelLog log, List<Step<PaxosModel>> steps) {
        steps.add(new Step<>(
                () -> ballot + " decides",
                () -> model.announce(
                        ballot, model.sent(ballot).decided(model.rules().accept()))));
        for (long end = 0; end <= log.last(); end++) {
            long index = end;
            if (index > model.known().leaderIndex(ballot)) {
                askers.forEach(id -> steps.add(new Step<>(
                        () -> ballot + " holds " + index + " for " + id, () -> model.hold(ballot, id, index))));
            }
            if (model.known().read().isPresent()) {
                steps.add(new Step<>(() -> ballot + " grants " + index, () -> model.grant(ballot, index)));
            }
        }
    }

    /** Delivers each decision of a leader, whichever of its entries have arrived or are durable. */
    private static void follow(PaxosModel model, NodeId id, Ballot ballot, List<Step<PaxosModel>> steps) {
        Node disk = model.nodes().get(id);
        for (long end = 1; end <= model.known().leaderIndex(ballot); end++) {
            long index = end;
            ModelLog memory = disk.adopt(model.sent(ballot).log().orElseThrow());
            steps.add(new Step<>(
                    () -> id + " is told that " + ballot + " has decided " + index,
                    () -> model.follow(disk.accepted(), disk.log(), ballot, index)));
            steps.add(new Step<>(
                    () -> id + " has " + memory + " in memory, and is told that " + ballot + " has decided " + index,
                    () -> model.follow(ballot, memory, ballot, index)));
        }
    }

    private static void lead(PaxosModel model, Ballot ballot, List<Step<PaxosModel>> steps) {
        Node own = model.nodes().get(ballot.owner().orElseThrow());
        model.disks(ballot).distinct().forEach(best -> {
            for (long last = own.restored(); last <= best.log().last(); last++) {
                ModelLog log = own.adopt(best.log().upTo(last));
                steps.add(new Step<>(() -> ballot + " leads with " + log, () -> model.lead(ballot, best, log)));
            }
        });
    }

    private static void append(PaxosModel model, Ballot ballot, ModelLog log, List<Step<PaxosModel>> steps) {
        long round = ballot.number();
        List<ModelLog> next = List.of(
                log.then(round, EntryKind.COMMAND),
                log.then(round, EntryKind.STOP_SIGN),
                log.upTo(log.last() - 1).then(round, EntryKind.NOOP));
        next.forEach(one -> steps.add(new Step<>(() -> ballot + " appends " + one, () -> model.append(ballot, one))));
    }

    private static void accept(PaxosModel model, NodeId id, Ballot ballot, ModelLog led, List<Step<PaxosModel>> steps) {
        Node node = model.nodes().get(id);
        for (long last = 0; last <= led.last(); last++) {
            ModelLog log = node.adopt(led.upTo(last));
            steps.add(
                    new Step<>(() -> id + " accepts " + ballot + " with " + log, () -> model.accept(id, ballot, log)));
        }
        steps.add(new Step<>(
                () -> id + " accepts " + ballot + " with its own " + node.log(),
                () -> model.accept(id, ballot, node.log())));
    }

    private static void restore(PaxosModel model, NodeId id, List<Step<PaxosModel>> steps) {
        Node node = model.nodes().get(id);
        for (Node from : model.nodes().values()) {
            ModelLog log = from.log();
            for (long last = node.restored() + 1; last <= log.last(); last++) {
                long index = last;
                ModelLog snapshot = log.upTo(index);
                Supplier<PaxosModel> keeps = () -> model.restore(id, index, snapshot.then(node.log()));
                steps.add(new Step<>(() -> id + " restores " + snapshot, keeps));
                steps.add(
                        new Step<>(() -> id + " restores only " + snapshot, () -> model.restore(id, index, snapshot)));
            }
        }
    }

    @Override
    public Optional<String> violation(PaxosModel before, PaxosModel after) {
        return after.violation(before);
    }

    @Override
    public void write(PaxosModel model, Fingerprint out) {
        model.nodes().values().forEach(node -> write(node, out));
        model.sent().forEach((ballot, sent) -> {
            out.add(ballot.number()).add(sent.begin());
            sent.log().ifPresentOrElse(out::add, () -> {
                // After the ballot leads, no step depends on its promises.
                sent.promises().forEach((node, disks) -> {
                    out.add(node.hashCode());
                    disks.forEach(disk -> write(disk, out));
                });
            });
            sent.accepted().forEach((node, last) -> out.add(node.hashCode()).add(last));
        });
        model.known().write(out);
    }

    private static void write(Node node, Fingerprint out) {
        out.add(node.promise().number())
                .add(node.accepted().number())
                .add(node.log())
                .add(node.restored());
    }
}
