package io.quorate.internal.recovery;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.internal.data.Caller;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.Trust;
import io.quorate.internal.format.CommandValues;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.shape.Shape;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Origin;
import io.quorate.spi.ProposalId;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Describes one entry for operators. Programs rely on the names of its kinds and fields. */
final class DescribedEntry {
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final Shape types;
    private final long index;
    private final Rulings rulings;

    private DescribedEntry(Shape types, long index, Rulings rulings) {
        this.types = types;
        this.index = index;
        this.rulings = rulings;
    }

    static Map<String, Object> of(EntryCursor at, Shape types, Rulings rulings) {
        DescribedEntry described = new DescribedEntry(types, at.index(), rulings);
        try {
            at.ofLeader().ifPresentOrElse(described::ofRuntime, () -> described.ofOthers(at.entry()));
        } catch (MalformedException e) {
            described.kind("unknown").put("raw", at.entry().payload(0));
        }
        Optional.ofNullable(rulings.verdicts().get(at.index()))
                .flatMap(SystemEntry.Verdict::failure)
                .ifPresent(failure -> described
                        .put("failed", failure.reason())
                        .put("subject", failure.subject())
                        .put("place", failure.place()));
        return described.fields;
    }

    private void ofOthers(EntryBlock entry) {
        if (entry.kind(0).configures()) {
            Configuration next = ConfigurationFormat.decode(entry.payload(0));
            kind(entry.kind(0) == EntryKind.STOP_SIGN ? "stop-sign" : "configuration")
                    .put("epoch", next.epoch())
                    .put("protocol", next.protocol())
                    .put("voters", next.voterIds())
                    .put("leaving", next.leaving().stream().map(Member::id).toList())
                    .put("learners", next.learners().stream().map(Member::id).toList());
        } else if (entry.kind(0) == EntryKind.NOOP) {
            kind("noop");
        } else {
            ProposalId id = entry.proposal(0).orElseThrow(() -> new MalformedException("a command without an origin"));
            put("origin", id.origin()).put("proposal", id);
            if (entry.isOfSession(0)) {
                ofSession(entry.payload(0));
            } else {
                command(entry.payload(0), Caller.of(new Origin(id.origin(), id.start())));
            }
        }
    }

    private void ofSession(ByteBuffer payload) {
        Optional<ByteBuffer> command = SessionEntry.commandIn(payload);
        long session = SessionEntry.sessionOf(payload);
        if (command.isPresent()) {
            put("session", session).put("sequence", SessionEntry.sequenceOf(payload));
            command(command.get(), Caller.ofSession(session));
        } else if (session != 0) {
            kind("session-settlement").put("session", session);
        } else if (SystemEntry.find(payload).isEmpty()) {
            kind("session-opening");
        } else if (SystemEntry.find(payload).get() instanceof SystemEntry.FailedTimerOrder order) {
            kind("timer-order").put("order", order.text());
        } else {
            kind(SystemEntry.kindOf(payload) == SystemEntry.CHECK ? "check" : "noop");
        }
    }

    private void command(ByteBuffer payload, Caller caller) {
        CommandValues command = CommandValues.of(types, payload);
        kind("command").put("command", command.name());
        command.values().ifPresentOrElse(values -> put("values", values), () -> put("raw", command.content()));
        if (rulings.refuses(index, caller)) {
            put("refused", "too many commands of its caller have failed");
        } else if (rulings.drops(index)) {
            put("refused", "it has thrown while many commands were failing");
        }
    }

    private void ofRuntime(SystemEntry entry) {
        if (entry instanceof SystemEntry.Stamp) {
            kind("stamp");
        } else if (entry instanceof SystemEntry.Due due) {
            kind("timer").put("timer", due.number());
            if (due.failedAt() > 0) {
                put("retries", due.failedAt());
            }
        } else if (entry instanceof SystemEntry.Switch next) {
            kind("switch").put("version", next.version());
        } else if (entry instanceof SystemEntry.Verdict verdict) {
            kind("verdict")
                    .put("on", verdict.index())
                    .put("applied", verdict.failure().isEmpty());
        } else if (entry instanceof SystemEntry.Refusal refusal) {
            kind("refusal").put("first", refusal.first()).put("last", refusal.last());
        } else if (entry instanceof Trust trust) {
            kind("trust")
                    .put(
                            "nodes",
                            trust.processes().stream()
                                    .map(one -> one.node().text())
                                    .toList());
        } else if (entry instanceof SystemEntry.Drop drop) {
            kind("drop").put("indexes", drop.indexes());
        } else {
            kind(entry instanceof SystemEntry.Marker ? "marker" : "check");
        }
    }

    private DescribedEntry kind(String kind) {
        return put("kind", kind);
    }

    private DescribedEntry put(String name, Object value) {
        fields.put(name, value);
        return this;
    }
}
