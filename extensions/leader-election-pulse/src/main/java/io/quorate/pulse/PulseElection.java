package io.quorate.pulse;

import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.support.Ballots;
import io.quorate.spi.support.ElectionOutbox;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A leader election with a single kind of message. At the beginning of each term, a node sends a {@link Pulse} to all
 * others, and they answer with theirs. At the end of the term, the node evaluates the answers:
 *
 * <ol>
 *   <li>It follows the highest ballot with which a node would lead.
 *   <li>It bids with a higher ballot if it reaches a quorum, but hears no node that is content. So one node that reaches
 *       a quorum is enough for an election, and a working leader stays.
 *   <li>A leader is content if it reaches a quorum. A follower is content if it hears that its leader is.
 * </ol>
 */
public final class PulseElection implements LeaderElection {
    private final Quorums quorums;
    private final int termTicks;
    private final Ballots ballots;
    private final ElectionOutbox outbox;
    private final Map<NodeId, Pulse> answers = new TreeMap<>();
    private int ticks;
    private boolean connected;
    private boolean accepting;
    private boolean content;

    /**
     * Creates a factory.
     *
     * @param termTicks the length of a term. Answers must arrive within it
     * @return the factory
     */
    public static ElectionFactory of(int termTicks) {
        return ElectionFactory.of(PulseCodec.CODEC, setup -> new PulseElection(setup, termTicks));
    }

    private PulseElection(ElectionSetup setup, int termTicks) {
        this.termTicks = setup.configuration().voters().size() == 1 ? 1 : termTicks;
        quorums = setup.configuration().quorums();
        ballots = new Ballots(setup, 0);
        outbox = new ElectionOutbox(setup);
        content = ballots.leads();
        outbox.sendToAll(pulse(false));
    }

    private Pulse pulse(boolean answer) {
        return new Pulse(answer, ballots.own(), ballots.leader(), content);
    }

    @Override
    public void receive(NodeId from, Message message) {
        Pulse pulse = (Pulse) message;
        if (!pulse.answer()) {
            outbox.send(from, pulse(true));
        } else if (ballots.plausible(pulse.own(), pulse.leader())) {
            answers.put(from, pulse);
        }
    }

    @Override
    public void observe(Ballot promise, boolean nowAccepting) {
        ballots.promised(promise);
        accepting = nowAccepting;
    }

    @Override
    public void tick() {
        if (++ticks % termTicks == 0) {
            evaluate();
            answers.clear();
            outbox.sendToAll(pulse(false));
        }
    }

    private void evaluate() {
        answers.values().forEach(answer -> ballots.hear(answer.own(), answer.leader()));
        connected = answers.size() + 1 >= Math.max(quorums.prepare(), quorums.accept());
        boolean stuck = count(this::refuses) > 0 && count(answer -> refuses(answer) && answer.content()) == 0;
        if (connected && (ballots.leads() ? stuck : count(Pulse::content) == 0)) {
            ballots.bid();
        }
        long followers = 1 + answers.size() - count(this::refuses);
        boolean leadsWell = followers >= (accepting ? quorums.accept() : quorums.prepare());
        Predicate<Pulse> workingLeader = it -> it.content() && it.own().equals(ballots.leader());
        content = ballots.elect() || (ballots.leads() ? leadsWell : count(workingLeader) > 0);
    }

    /** True if a node follows a higher ballot than that of this leader. If its owner is lost, this leader bids again. */
    private boolean refuses(Pulse answer) {
        return answer.leader().compareTo(ballots.own()) > 0;
    }

    private long count(Predicate<Pulse> what) {
        return answers.values().stream().filter(what).count();
    }

    @Override
    public void takeOver() {
        if (connected) {
            ballots.elect();
            ballots.bid();
            content = true;
        }
    }

    @Override
    public Ballot leader() {
        return ballots.elected();
    }

    @Override
    public List<Outgoing> drain() {
        return outbox.drain();
    }
}
