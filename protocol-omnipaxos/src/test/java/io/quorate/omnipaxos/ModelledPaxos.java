package io.quorate.omnipaxos;

import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.omnipaxos.PaxosMessage.Accept;
import io.quorate.omnipaxos.PaxosMessage.AcceptSync;
import io.quorate.omnipaxos.PaxosMessage.Accepted;
import io.quorate.omnipaxos.PaxosMessage.Decide;
import io.quorate.omnipaxos.PaxosMessage.Prepare;
import io.quorate.omnipaxos.PaxosMessage.Promise;
import io.quorate.omnipaxos.PaxosModel.Node;
import io.quorate.omnipaxos.PaxosModel.Rules;
import io.quorate.spi.Ballot;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.Mark;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.support.Quorum;
import io.quorate.testkit.model.WatchedFactory;
import io.quorate.testsupport.model.ModelLog;
import io.quorate.testsupport.model.ModelRun;
import io.quorate.testsupport.model.ModelWatch;
import io.quorate.testsupport.model.ModelledCore;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A node of OmniPaxos that compares each of its steps with {@link PaxosModel}. */
final class ModelledPaxos extends ModelledCore<PaxosModel, ModelledPaxos.View> {
    /** The observed state of a node. */
    record View(Ballot promise, Ballot accepted, long base, ModelLog log, long decided, long learned) {
        boolean inSync() {
            return accepted.equals(promise);
        }
    }

    private static final class Watch extends ModelWatch<PaxosModel> {
        /** Returns the state in which all voters have accepted the same ballot and the same log. */
        @Override
        protected PaxosModel first(ProtocolSetup setup) {
            List<NodeId> voters = setup.configuration().voterIds();
            Quorums quorums = setup.configuration().quorums();
            Rules rules =
                    new Rules(new Quorum(voters, quorums.prepare()), new Quorum(voters, quorums.accept()), Set.of());
            Ballot first = setup.state()
                    .map(PaxosState::decode)
                    .orElse(PaxosState.INITIAL)
                    .accepted();
            return PaxosModel.begin(rules, voters, first, ModelLog.before(setup.configuration()));
        }

        @Override
        protected ModelledPaxos modelled(ProtocolSetup setup, Protocol core, ModelRun<PaxosModel> run) {
            return new ModelledPaxos(setup.self(), core, ((OmniPaxos) core).acceptor(), run);
        }
    }

    private final NodeId self;
    private final Acceptor acceptor;
    private final ModelRun<PaxosModel> run;

    private ModelledPaxos(NodeId self, Protocol core, Acceptor acceptor, ModelRun<PaxosModel> run) {
        super(self, core, run, view(acceptor, run.state().decided()));
        this.self = self;
        this.acceptor = acceptor;
        this.run = run;
    }

    /** Creates a factory whose clusters are compared with the model. */
    static ProtocolFactory factory(OmniPaxosSettings settings, ElectionFactory elections) {
        return new WatchedFactory(new OmniPaxosFactory(settings, elections), Watch::new);
    }

    /** Returns the state of a node. Its entries up to the base come from another log, because only a snapshot has them. */
    private static View view(Acceptor acceptor, ModelLog snapshot) {
        long base = acceptor.log().base().index();
        ModelLog log = snapshot.upTo(base)
                .then(acceptor.log().range(base + 1, acceptor.log().last()));
        return new View(acceptor.promise(), acceptor.accepted(), base, log, acceptor.decided(), acceptor.learned());
    }

    @Override
    protected boolean isDisk(View found, PaxosModel model) {
        Node disk = model.nodes().get(self);
        return found.promise.equals(disk.promise())
                && found.accepted.equals(disk.accepted())
                && found.log.equals(disk.log());
    }

    @Override
    protected PaxosModel opened(View found, PaxosModel model) {
        long last = found.log.last();
        return last > model.nodes().get(self).log().last() ? model.restore(self, last, found.log) : model;
    }

    @Override
    protected PaxosModel withLostWrites(PaxosModel model) {
        return model.withLostWrites();
    }

    @Override
    protected PaxosModel given(View found, PaxosModel model) {
        return model.given(self, found.promise, found.accepted, found.log);
    }

    @Override
    protected View observe(View before) {
        boolean sameBase = before.base == acceptor.log().base().index();
        boolean same = sameBase
                && before.log.last() == acceptor.log().last()
                && before.decided == acceptor.decided()
                && before.learned == acceptor.learned()
                && before.accepted.equals(acceptor.accepted())
                && before.promise.equals(acceptor.promise());
        return same
                ? before
                : view(acceptor, sameBase ? before.log : run.state().decided());
    }

    @Override
    protected void changed(Object input, View before, View after) {
        boolean prepared = input instanceof Prepare && !after.inSync();
        if (prepared || !after.promise.equals(before.promise)) {
            whenDurable(model -> model.promise(self, after.promise));
        }
        if (input instanceof Mark mark) {
            whenDurable(model -> model.restore(
                    self, mark.index(), after.log.upTo(mark.index()).then(before.log)));
        }
        if (!after.accepted.equals(before.accepted)) {
            if (after.promise.isOf(self)) {
                atOnce(model -> model.lead(after.promise, source(model, after), after.log));
            }
            whenDurable(model -> model.accept(self, after.accepted, after.log));
        } else if (!(input instanceof Mark) && !after.log.equals(before.log)) {
            extended(after);
        }
        claimed(input, before, after);
    }

    private void claimed(Object input, View before, View after) {
        if (after.decided > before.decided) {
            atOnce(model -> model.decide(after.log.upTo(after.decided)));
        }
        if (after.learned > before.learned) {
            atOnce(model -> model.learn(after.promise, after.learned));
            ModelLog log = after.log.upTo(after.learned);
            if (after.promise.isOf(self)) {
                atOnce(model -> model.announce(after.promise, log));
            } else if (input instanceof Held || (input instanceof String text && text.startsWith("persisted"))) {
                atOnce(model -> model.complete(self, after.promise, log));
            } else if (input instanceof Decide decide) {
                atOnce(model -> model.follow(after.accepted, log, decide.ballot(), decide.decided()));
            }
        }
    }

    @Override
    protected void checkReadIndex(PaxosModel model, View leader, long index) {
        model.checkReadIndex(leader.promise, index);
    }

    @Override
    protected void checkEarlyRead(PaxosModel model, View leader, NodeId follower, Ballot round) {
        model.checkEarlyRead(leader.promise, follower, round);
    }

    /** Returns the disk from which a new leader has its log. If there is none, returns the best one. */
    private Node source(PaxosModel model, View leader) {
        Node own = model.nodes().get(self);
        return model.disks(leader.promise)
                .filter(disk -> own.adopt(disk.log()).equals(leader.log))
                .reduce(ModelledPaxos::better)
                .orElseGet(() -> model.disks(leader.promise)
                        .reduce(ModelledPaxos::better)
                        .orElseThrow());
    }

    private static Node better(Node one, Node other) {
        return other.hasBetterLogThan(one) ? other : one;
    }

    /** Translates new entries. A node that is not synchronized takes only decided ones: see {@link Acceptor#settle}. */
    private void extended(View after) {
        if (!after.inSync()) {
            whenDurable(model -> model.restore(self, after.log.last(), after.log));
            return;
        }
        if (after.promise.isOf(self)) {
            atOnce(model -> model.append(after.promise, after.log));
        }
        whenDurable(model -> model.accept(self, after.promise, after.log));
    }

    @Override
    protected UnaryOperator<PaxosModel> sent(Outgoing outgoing) {
        Message message = outgoing.message();
        if (message instanceof Prepare prepare) {
            return model -> model.prepared(self, prepare.ballot());
        } else if (message instanceof Promise promise) {
            return model -> model.promised(self, promise.ballot(), promise.accepted(), promise.last());
        } else if (message instanceof Accepted accepted) {
            return model -> model.accepted(self, accepted.ballot(), accepted.last());
        } else if (message instanceof AcceptSync sync) {
            return model -> model.sent(sync.ballot(), sync.entries());
        } else if (message instanceof Accept accept) {
            return model -> model.sent(accept.ballot(), accept.entries());
        } else if (message instanceof Decide decide) {
            return model -> model.learn(decide.ballot(), decide.decided());
        } else if (message instanceof Held held) {
            return model -> model.hold(held.ballot(), outgoing.to(), held.index());
        }
        return UnaryOperator.identity();
    }
}
