package io.quorate.client.internal;

import io.quorate.api.StartException;
import io.quorate.api.StartException.Subject;
import io.quorate.internal.format.AnswerReader;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Service;
import io.quorate.internal.messages.RemoteAnswer.Standing;
import io.quorate.internal.messages.RemoteAnswer.Welcome;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.internal.shape.Shape;
import io.quorate.internal.shape.ShapeEdits;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Keeps a client connected to one node that serves it. Leaves a node that fails, falls silent or cannot serve. */
final class NodeContact {
    private static final GuardedLogger LOG = new GuardedLogger(NodeContact.class);
    /** The silence after which a client with open requests pings its node. An idle one waits twice as long. */
    private static final int PING_TICKS = Ticks.ofMillis(500);
    /** The time for any sign of life after a ping. */
    private static final int ANSWER_TICKS = Ticks.ofMillis(1_000);
    /** The time that a node gets for an election. The other nodes probably wait for the same one. */
    private static final int ELECTION_TICKS = Ticks.ofMillis(2_000);
    /** The time after which a serving node has proved itself, so that the next search begins without pauses. */
    private static final int PROVEN_TICKS = Ticks.ofMillis(1_000);

    /** Completes when the first node has admitted the client. Fails when all have refused it, or at the deadline. */
    final CompletableFuture<Void> admission = new CompletableFuture<>();

    private final ClientCore core;
    private final ClientNetwork network;
    private final NodeChoice choice;
    private final Shape types;

    /** Null between two attempts. */
    private NodeLink link;

    private boolean isOpen;
    private boolean isWelcome;
    /** True since the node has said that it cannot serve. */
    private boolean isDoubted;

    private Service service = Service.NONE;
    /** The time of the next dial, or that at which the client leaves a node that does not serve. */
    private long due;

    private long servesSince;
    private long lastHeard;
    private long lastSent;
    /** The time by which the node must have sent something; 0 if it owes nothing. */
    private long answerDue;

    private Optional<Welcome> welcome = Optional.empty();
    /** Null before the first admission. */
    private AnswerReader reader;

    private long lineage;
    private String problem = "no node has answered yet";
    private Optional<StartException> refusal = Optional.empty();
    private boolean isClosed;

    NodeContact(ClientCore core, ClientNetwork network, NodeChoice choice, Shape types) {
        this.core = core;
        this.network = network;
        this.choice = choice;
        this.types = types;
    }

    /** True if the events of this link count. */
    boolean uses(NodeLink other) {
        return link != null && link.equals(other);
    }

    /** Returns the link to a node that takes requests; null if there is none. */
    NodeLink serving() {
        return service == Service.SERVES ? link : null;
    }

    /** Returns the link on which frames can be sent; null if there is none. */
    NodeLink open() {
        return isOpen ? link : null;
    }

    /** Returns the newest admission. */
    Optional<Welcome> welcome() {
        return welcome;
    }

    /** Returns the reader for the answers of the present node. Take it with an answer, because the next node may differ. */
    AnswerReader reader() {
        return reader;
    }

    /** Describes the present node, or the reason why there is none. A refusal says more than an absent node. */
    String describe() {
        return serving() != null
                ? "the client uses " + link.address()
                : refusal.map(Throwable::getMessage).orElse(problem);
    }

    void tick() {
        long now = core.now();
        if (now == core.deadlineTicks()) {
            admission.completeExceptionally(refusal.orElseGet(() -> new StartException(
                    Subject.ADDRESS,
                    "no node has admitted the client within " + core.deadline() + ": " + problem
                            + ". Check the address, that the node runs, and that both or neither use TLS")));
        }
        if (link == null) {
            dialIfDue();
        } else if (answerDue > 0 && now >= answerDue) {
            leave("does not answer");
        } else if (isWelcome) {
            watch(now);
        }
    }

    void dialIfDue() {
        if (!isClosed && core.now() >= due) {
            link = new NodeLink(choice.next(), choice.patience());
            network.dial(link);
        }
    }

    private void watch(long now) {
        if (service == Service.SERVES && now - servesSince == PROVEN_TICKS) {
            choice.served();
        }
        boolean isQuiet = now - lastSent >= 2L * PING_TICKS || (link.isBusy() && now - lastHeard >= PING_TICKS);
        if (service != Service.SERVES && now >= due) {
            drop();
            dialIfDue();
        } else if (isQuiet && answerDue == 0) {
            ask(new RemoteRequest.Ping(link.nextId()), ANSWER_TICKS);
        }
    }

    private void ask(RemoteRequest request, long ticks) {
        link.tell(request);
        answerDue = core.now() + ticks;
        sent();
        core.wake();
    }

    void opened() {
        isOpen = true;
        int checksum = RemoteCodec.checksum(types.sharedText());
        ask(new RemoteRequest.Greet(link.nextId(), checksum), link.patience().toMillis() / Ticks.MILLIS);
    }

    void sent() {
        lastSent = core.now();
    }

    void heard() {
        lastHeard = core.now();
        answerDue = isWelcome ? 0 : answerDue;
    }

    /** Handles an answer that belongs to no call. */
    void answered(RemoteAnswer answer) {
        if (answer instanceof Welcome admitted) {
            welcomed(admitted);
        } else if (!isWelcome) {
            leave("is overloaded");
        } else if (answer instanceof Standing standing) {
            stands(standing);
        }
    }

    private void welcomed(Welcome admitted) {
        Optional<String> known = welcome.map(Welcome::cluster).filter(name -> !name.equals(admitted.cluster()));
        Optional<String> conflict = conflict(admitted.types());
        if (known.isPresent()) {
            leave("belongs to cluster " + ForeignText.cut(admitted.cluster()) + ", not to " + known.get());
        } else if (conflict.isPresent()) {
            refused(
                    Subject.TYPES,
                    "of cluster " + ForeignText.cut(admitted.cluster()) + " has other types than this client. Check the"
                            + " address, and use the state machine of the nodes, with the same numbers for its parts."
                            + " The first differences: " + conflict.get());
        } else {
            isWelcome = true;
            isDoubted = false;
            answerDue = 0;
            due = core.now() + ANSWER_TICKS;
            welcome = Optional.of(admitted);
            reader = new AnswerReader(core.formats, admitted.types().isEmpty() ? types : Shape.parse(admitted.types()));
            refusal = Optional.empty();
            admission.complete(null);
        }
    }

    private Optional<String> conflict(String ofNode) {
        return Optional.of(ofNode)
                .filter(text -> !text.isEmpty())
                .map(text -> ShapeEdits.conflicts(Shape.parse(text), types))
                .filter(edits -> !edits.isEmpty() && !edits.areAcceptedByWriter())
                .map(edits -> ForeignText.cut(edits.line()));
    }

    private void stands(Standing standing) {
        boolean isOther = lineage != 0 && standing.lineage() != 0 && standing.lineage() != lineage;
        // The address of a member may mean another machine here, with another cluster of the same name.
        if (isOther && !choice.isSeed(link.address())) {
            leave("belongs to another cluster of the same name, or to one that was recovered");
            return;
        }
        if (!standing.members().isEmpty()) {
            choice.members(standing.members());
        }
        if (standing.service() != Service.SERVES) {
            cannotServe(standing);
        } else if (service != Service.SERVES) {
            lineage = standing.lineage();
            serves(isOther);
        }
    }

    private void serves(boolean isOtherLineage) {
        LOG.debug("the client uses {}", link.address());
        service = Service.SERVES;
        isDoubted = false;
        servesSince = core.now();
        if (isOtherLineage) {
            LOG.warn("the cluster at {} was recovered or restored, so recent writes may be lost", link.address());
            core.lineageChanged();
        }
    }

    /** The client waits on this connection between two rounds, so that it is served as soon as the node can. */
    private void cannotServe(Standing standing) {
        if (!isDoubted) {
            isDoubted = true;
            due = core.now() + (standing.service() == Service.AWAITS_LEADER ? ELECTION_TICKS : 2L * choice.pause());
        }
        service = standing.service();
        problem = link.address() + " cannot serve clients: " + standing.detail();
    }

    /** Leaves a node that will not serve this client until an operator acts. */
    void refused(Subject subject, String reason) {
        StartException failure = new StartException(subject, link.address() + " " + reason);
        if (refusal.isEmpty()) {
            LOG.warn("{}", failure.getMessage());
        }
        refusal = Optional.of(failure);
        leave(reason);
    }

    /** Leaves the present node, for a reason that follows its address in a sentence. */
    void leave(String reason) {
        problem = link.address() + " " + reason;
        if (service == Service.SERVES) {
            LOG.info("the client looks for another node, because {}", problem);
        }
        drop();
        if (choice.isRoundOver()) {
            refusal.ifPresent(admission::completeExceptionally);
        }
        due = core.now() + choice.pause();
        dialIfDue();
    }

    private void drop() {
        NodeLink left = link;
        link = null;
        isOpen = false;
        isWelcome = false;
        service = Service.NONE;
        answerDue = 0;
        core.disconnected();
        network.hangUp(left);
        left.end();
    }

    void close() {
        isClosed = true;
        if (link != null) {
            drop();
        }
    }
}
