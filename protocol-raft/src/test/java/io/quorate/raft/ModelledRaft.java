package io.quorate.raft;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.raft.RaftMessage.Accepted;
import io.quorate.raft.RaftMessage.Append;
import io.quorate.raft.RaftMessage.Decide;
import io.quorate.raft.RaftMessage.Held;
import io.quorate.raft.RaftMessage.SuccessorRequest;
import io.quorate.raft.RaftMessage.VoteRequest;
import io.quorate.raft.RaftMessage.VoteResponse;
import io.quorate.raft.RaftModel.Node;
import io.quorate.raft.RaftModel.Voters;
import io.quorate.spi.Ballot;
import io.quorate.spi.Mark;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.testkit.model.WatchedFactory;
import io.quorate.testsupport.model.ModelLog;
import io.quorate.testsupport.model.ModelRun;
import io.quorate.testsupport.model.ModelWatch;
import io.quorate.testsupport.model.ModelledCore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A node of Raft that compares each of its steps with {@link RaftModel}. */
final class ModelledRaft extends ModelledCore<RaftModel, ModelledRaft.View> {
    /** The observed state of a node. */
    record View(Node node, boolean leads, long base, long decided, Configuration configuration) {
        long term() {
            return node.term();
        }

        ModelLog log() {
            return node.log();
        }
    }

    private static final class Watch extends ModelWatch<RaftModel> {
        @Override
        protected RaftModel first(ProtocolSetup setup) {
            Configuration configuration = setup.configuration();
            // The first core can be that of a learner, which has no state.
            RaftState state = setup.state()
                    .or(() -> configuration.leader().flatMap(new RaftFactory(RaftSettings.DEFAULTS)::firstState))
                    .map(RaftState::decode)
                    .orElse(RaftState.INITIAL);
            return RaftModel.begin(
                    Set.of(),
                    configuration.voters().stream().map(ModelledRaft::name).toList(),
                    voters(configuration),
                    new Node(
                            state.term(),
                            state.votedFor().flatMap(configuration::member).map(ModelledRaft::name),
                            ModelLog.before(configuration)));
        }

        @Override
        protected ModelledRaft modelled(ProtocolSetup setup, Protocol core, ModelRun<RaftModel> run) {
            return new ModelledRaft(setup, core, run);
        }
    }

    private final ProtocolSetup setup;
    private final NodeId self;
    private final Server server;
    private final ModelRun<RaftModel> run;

    private ModelledRaft(ProtocolSetup setup, Protocol core, ModelRun<RaftModel> run) {
        super(name(setup.self(), setup.incarnation()), core, run, found(setup, run.state()));
        this.setup = setup;
        this.self = name(setup.self(), setup.incarnation());
        this.server = ((Raft) core).server();
        this.run = run;
    }

    /** Creates a factory whose clusters are compared with the model. */
    static ProtocolFactory factory(RaftSettings settings) {
        return new WatchedFactory(new RaftFactory(settings).withAutomaticTimeouts(), Watch::new);
    }

    /** Returns the name of a directory in the model. Another directory with the same node name is another node. */
    private static NodeId name(NodeId node, UUID incarnation) {
        return NodeId.of(node + "-" + Integer.toHexString(incarnation.hashCode()));
    }

    private static NodeId name(Member member) {
        return name(member.id(), member.incarnation());
    }

    private static Voters voters(Configuration configuration) {
        return new Voters(names(configuration.voters()), names(configuration.leaving()));
    }

    private static List<NodeId> names(List<Member> members) {
        return members.stream().map(ModelledRaft::name).toList();
    }

    private static boolean isOf(NodeId node, NodeId name) {
        return name.text().substring(0, name.text().lastIndexOf('-')).equals(node.text());
    }

    /** Returns the candidate in a term for which a node votes. A vote contains only the name of the node. */
    private NodeId candidate(RaftModel model, long term, NodeId node) {
        return model.term(term).candidates().keySet().stream()
                .filter(name -> isOf(node, name))
                .findFirst()
                .orElseGet(() -> setup.configuration()
                        .member(node)
                        .map(ModelledRaft::name)
                        .orElse(node));
    }

    /** Returns the state on disk. Only a snapshot has the entries up to the base. */
    private static View found(ProtocolSetup setup, RaftModel model) {
        RaftState state = setup.state().map(RaftState::decode).orElse(RaftState.INITIAL);
        long base = setup.base().index();
        ModelLog log = model.decided().upTo(base).then(setup.log());
        return new View(new Node(state.term(), state.votedFor(), log), false, base, base, setup.configuration());
    }

    @Override
    protected boolean isDisk(View found, RaftModel model) {
        Node disk = model.nodes().get(self);
        return found.term() == disk.term()
                && found.log().equals(disk.log())
                && found.node.vote().isPresent() == disk.vote().isPresent()
                && disk.vote()
                        .filter(name -> !isOf(found.node.vote().get(), name))
                        .isEmpty();
    }

    @Override
    protected RaftModel opened(View found, RaftModel model) {
        return given(found, model.decide(found.log()));
    }

    @Override
    protected RaftModel withLostWrites(RaftModel model) {
        return model.withLostWrites();
    }

    @Override
    protected RaftModel given(View found, RaftModel model) {
        Optional<NodeId> vote = found.node.vote().map(node -> candidate(model, found.term(), node));
        RaftModel next = model.given(self, new Node(found.term(), vote, found.log()));
        for (Configuration change : setup.changes().values()) {
            next = next.with(new Position(found.log().entries().round(change.id()), change.id()), voters(change));
        }
        return next;
    }

    @Override
    protected View observe(View before) {
        long base = server.log.base().index();
        boolean leads = server.leader().filter(setup.self()::equals).isPresent();
        boolean sameLog = base == before.base && server.end().equals(RaftModel.end(before.log()));
        if (sameLog
                && leads == before.leads
                && server.decided() == before.decided
                && server.term() == before.term()
                && server.votedFor().equals(before.node.vote())) {
            return before;
        }
        ModelLog log = sameLog
                ? before.log()
                : (base == before.base ? before.log() : run.state().decided())
                        .upTo(base)
                        .then(server.log.range(base + 1, server.log.last()));
        return new View(
                new Node(server.term(), server.votedFor(), log),
                leads,
                base,
                server.decided(),
                server.membership().configuration());
    }

    @Override
    protected void changed(Object input, View before, View after) {
        promised(before, after);
        if (after.leads && !before.leads) {
            atOnce(model -> model.lead(self, after.term(), before.log()));
        }
        if (input instanceof Mark mark) {
            whenDurable(model -> model.restore(self, mark.index(), after.log()));
        } else if (!after.log().equals(before.log())) {
            wrote(before, after);
        }
        if (after.decided > before.decided) {
            decided(input, before.leads || after.leads, after);
        }
    }

    private void decided(Object input, boolean leads, View after) {
        ModelLog log = after.log().upTo(after.decided);
        if (leads) {
            atOnce(model -> after.leads ? model.announce(after.term(), log) : model.decide(log));
        } else if (input instanceof Held || (input instanceof String text && text.startsWith("persisted"))) {
            atOnce(model -> model.complete(self, after.log(), after.decided));
        } else if (input instanceof Decide decide) {
            atOnce(model -> model.decide(log).follow(log, decide.decided()));
        } else {
            atOnce(model -> model.decide(log));
        }
    }

    @Override
    protected void checkReadIndex(RaftModel model, View leader, long index) {
        model.checkReadIndex(leader.term(), index);
    }

    @Override
    protected void checkEarlyRead(RaftModel model, View leader, NodeId follower, Ballot round) {
        if (!server.alone()) {
            model.checkEarlyRead(leader.term(), directory(leader.configuration, follower), round.number());
        }
    }

    private static NodeId directory(Configuration configuration, NodeId node) {
        return configuration.member(node).map(ModelledRaft::name).orElse(node);
    }

    private void promised(View before, View after) {
        long term = after.term();
        Optional<NodeId> vote = after.node.vote();
        boolean entered = term != before.term();
        if (entered && vote.equals(Optional.of(setup.self()))) {
            whenDurable(model -> model.campaign(self, term));
            return;
        }
        if (entered) {
            whenDurable(model -> model.enter(self, term));
        }
        if (vote.isPresent() && (entered || before.node.vote().isEmpty())) {
            whenDurable(model -> model.vote(self, term, candidate(model, term, vote.get())));
        }
    }

    private void wrote(View before, View after) {
        long term = after.term();
        if (after.leads) {
            boolean configures = !after.configuration.equals(before.configuration);
            atOnce(model -> configures
                    ? model.configure(term, after.log(), voters(after.configuration))
                    : model.append(term, after.log()));
        }
        whenDurable(model -> model.write(self, term, after.log()));
        if (after.leads) {
            whenDurable(model -> model.accept(self, term, after.log().last()));
        }
    }

    @Override
    protected UnaryOperator<RaftModel> sent(Outgoing outgoing) {
        Message message = outgoing.message();
        if (message instanceof VoteRequest || message instanceof SuccessorRequest) {
            return model -> model.voted(self, ((RaftMessage) message).term(), self);
        } else if (message instanceof VoteResponse response && response.granted()) {
            return model -> model.voted(self, response.term(), candidate(model, response.term(), outgoing.to()));
        } else if (message instanceof Accepted accepted) {
            return model -> model.accept(self, accepted.term(), accepted.match());
        } else if (message instanceof Append append) {
            return model -> model.sent(append.term(), append.previous(), append.entries());
        } else if (message instanceof Decide decide) {
            return model -> model.sentDecision(decide.term(), decide.decided());
        } else if (message instanceof Held held) {
            NodeId follower = directory(server.membership().configuration(), outgoing.to());
            return model -> model.hold(held.term(), follower, held.index());
        }
        return UnaryOperator.identity();
    }
}
