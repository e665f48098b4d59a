package io.quorate.internal.admin;

import io.quorate.api.Change.Progress;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result.Done;
import io.quorate.api.Change.Result.Refused;
import io.quorate.api.Change.Result.Unknown;
import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.change.ChangeRequest.AddLearner;
import io.quorate.internal.change.ChangeRequest.Reconfigure;
import io.quorate.internal.change.ChangeRequest.RemoveLearner;
import io.quorate.internal.change.ChangeRequest.TransferLeadership;
import io.quorate.internal.change.ChangeRequest.UpdateAddress;
import io.quorate.internal.change.DryRun;
import io.quorate.internal.messages.TaggedCodec;
import io.quorate.spi.Mark;
import io.quorate.spi.Reception;
import io.quorate.spi.Snapshot;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.TreeMap;

/**
 * Encodes the requests of administrators and the answers of a node. Cuts long texts. Makes every received text safe for
 * a terminal or a log file: one line, printable characters only.
 */
final class AdminCodec {
    private static final int MAX_CHARACTERS = 4_000;
    /** A character needs at most 3 bytes. The ellipsis fits, too. */
    private static final int MAX_TEXT_BYTES = 4 * MAX_CHARACTERS;

    private static final int MAX_ITEMS = 1_024;

    private static final Codec<ChangeRequest> CHANGES = new TaggedCodec<ChangeRequest>(Reception.MAX_REQUEST_BYTES)
            .add(
                    1,
                    Reconfigure.class,
                    (it, out) -> out.configuration(it.next()),
                    in -> new Reconfigure(in.configuration()))
            .add(2, AddLearner.class, AdminCodec::write, in -> new AddLearner(in.node(), in.flag()))
            .add(3, RemoveLearner.class, (it, out) -> out.node(it.node()), in -> new RemoveLearner(in.node()))
            .add(4, UpdateAddress.class, AdminCodec::write, in -> new UpdateAddress(in.node(), text(in)))
            .add(5, TransferLeadership.class, (it, out) -> out.node(it.to()), in -> new TransferLeadership(in.node()));

    static final Codec<AdminRequest> REQUESTS = new TaggedCodec<AdminRequest>(Reception.MAX_REQUEST_BYTES)
            .add(1, AdminRequest.Status.class, (it, out) -> {}, in -> new AdminRequest.Status())
            .add(2, AdminRequest.Snapshot.class, (it, out) -> {}, in -> new AdminRequest.Snapshot())
            .add(3, AdminRequest.Check.class, (it, out) -> {}, in -> new AdminRequest.Check())
            .add(4, AdminRequest.Change.class, AdminCodec::write, AdminCodec::change)
            .add(
                    5,
                    AdminRequest.Backup.class,
                    (it, out) -> out.flag(it.local()),
                    in -> new AdminRequest.Backup(in.flag()))
            .add(
                    6,
                    AdminRequest.Part.class,
                    (it, out) -> write(it.mark(), out).number(it.offset()),
                    in -> new AdminRequest.Part(mark(in), in.number()))
            .add(
                    7,
                    AdminRequest.Types.class,
                    (it, out) -> out.number(it.offset()),
                    in -> new AdminRequest.Types(in.number(TypesBlock.MAX_BYTES)))
            .add(8, AdminRequest.Releases.class, (it, out) -> {}, in -> new AdminRequest.Releases())
            .add(
                    9,
                    AdminRequest.Skip.class,
                    (it, out) -> out.number(it.index()).flag(it.dryRun()),
                    in -> new AdminRequest.Skip(in.number(), in.flag()))
            .add(
                    10,
                    AdminRequest.OfFailedTimers.class,
                    (it, out) -> out.flag(it.drops()).number(it.number()),
                    in -> new AdminRequest.OfFailedTimers(in.flag(), in.number()));

    /** The answers. All except {@link Progress} end a request. {@link Refused} is also the answer to a bad request. */
    static final Codec<Object> ANSWERS = new TaggedCodec<>(Reception.MAX_ANSWER_BYTES)
            .add(1, NodeView.class, AdminCodec::write, AdminCodec::view)
            .add(2, StateCheck.class, AdminCodec::write, AdminCodec::check)
            .add(3, Long.class, (index, out) -> out.bits(index), WireInput::bits)
            .add(4, DryRun.class, AdminCodec::write, in -> new DryRun(in.flag(), in.list(MAX_ITEMS, AdminCodec::text)))
            .add(5, Progress.class, AdminCodec::write, in -> new Progress(Step.valueOf(text(in)), text(in)))
            .add(6, Done.class, (it, out) -> out.configuration(it.configuration()), in -> new Done(in.configuration()))
            .add(7, Refused.class, AdminCodec::write, in -> new Refused(text(in), in.flag()))
            .add(8, Unknown.class, (it, out) -> write(it.reason(), out), in -> new Unknown(text(in)))
            .add(
                    9,
                    Snapshot.class,
                    (it, out) -> write(it.mark(), out).number(it.length()).bits(it.checksum()),
                    in -> new Snapshot(mark(in), in.number(), (int) in.bits()))
            .add(10, byte[].class, (part, out) -> out.bytes(part), in -> in.bytes(AdminRequest.Part.MAX_BYTES))
            .add(
                    11,
                    ReleaseList.class,
                    (it, out) -> out.list(it.nodes(), AdminCodec::write),
                    in -> new ReleaseList(in.list(MAX_ITEMS, AdminCodec::running)));

    private AdminCodec() {}

    private static WireOutput write(Mark mark, WireOutput out) {
        return out.number(mark.index()).number(mark.round());
    }

    private static Mark mark(WireInput in) {
        return new Mark(in.number(), in.number());
    }

    private static void write(AdminRequest.Change change, WireOutput out) {
        out.flag(change.dryRun()).bytes(CHANGES.encode(change.request()));
    }

    private static AdminRequest.Change change(WireInput in) {
        boolean dryRun = in.flag();
        return new AdminRequest.Change(CHANGES.decode(ByteBuffer.wrap(in.bytes(in.remaining()))), dryRun);
    }

    private static void write(AddLearner add, WireOutput out) {
        out.node(add.node()).flag(add.waitUntilCaughtUp());
    }

    private static void write(UpdateAddress update, WireOutput out) {
        write(update.address(), out.node(update.node()));
    }

    private static void write(DryRun dryRun, WireOutput out) {
        out.flag(dryRun.possible()).list(dryRun.steps(), AdminCodec::write);
    }

    private static void write(Progress progress, WireOutput out) {
        write(progress.detail(), out.text(progress.step().name()));
    }

    private static void write(Refused refused, WireOutput out) {
        write(refused.reason(), out).flag(refused.retry());
    }

    private static void write(StateCheck check, WireOutput out) {
        out.bits(check.index())
                .list(check.digests().entrySet(), (digest, to) -> write(digest.getValue(), to.node(digest.getKey())));
    }

    private static StateCheck check(WireInput in) {
        long index = in.bits();
        TreeMap<NodeId, String> digests = new TreeMap<>();
        in.list(MAX_ITEMS, from -> digests.put(from.node(), text(from)));
        return new StateCheck(index, digests);
    }

    private static void write(NodeReport.Running running, WireOutput out) {
        out.node(running.node())
                .optional(running.release(), AdminCodec::write)
                .optional(running.applicationVersion(), (version, to) -> to.number(version));
    }

    private static NodeReport.Running running(WireInput in) {
        return new NodeReport.Running(
                in.node(), in.optional(AdminCodec::text), in.optional(from -> from.number(Integer.MAX_VALUE)));
    }

    private static void write(NodeView view, WireOutput out) {
        write(view.address(), write(view.cluster(), out));
        write(view.status(), out);
        out.list(
                view.others(),
                (other, to) -> to.node(other.node()).flag(other.heard()).bits(other.held()));
        out.list(
                view.firstMembers(),
                (first, to) -> write(first.address(), to.node(first.node())).flag(first.heard()));
        write(view.change(), out)
                .list(view.notes(), AdminCodec::write)
                .optional(view.certifiedUntil(), (until, to) -> to.bits(until.getEpochSecond()));
    }

    private static NodeView view(WireInput in) {
        return new NodeView(
                text(in),
                text(in),
                status(in),
                in.list(MAX_ITEMS, from -> new NodeView.Other(from.node(), from.flag(), from.bits())),
                in.list(MAX_ITEMS, from -> new NodeView.FirstMember(from.node(), text(from), from.flag())),
                text(in),
                in.list(MAX_ITEMS, AdminCodec::text),
                in.optional(from -> Instant.ofEpochSecond(from.bits())));
    }

    private static void write(ReplicaStatus status, WireOutput out) {
        out.node(status.node())
                .text(status.role().name())
                .optional(status.leader(), (leader, to) -> to.node(leader))
                .optional(status.configuration(), (configuration, to) -> to.configuration(configuration))
                .list(
                        status.waiting(),
                        (node, to) -> write(node.address(), to.node(node.id()).uuid(node.incarnation())))
                .bits(status.last())
                .bits(status.decided())
                .bits(status.applied())
                .bits(status.base())
                .bits(status.snapshot())
                .number(status.version());
        write(status.health().detail(), out.text(status.health().state().name()));
    }

    private static ReplicaStatus status(WireInput in) {
        return new ReplicaStatus(
                in.node(),
                Role.valueOf(text(in)),
                in.optional(WireInput::node),
                in.optional(WireInput::configuration),
                in.list(MAX_ITEMS, from -> new Member(from.node(), from.uuid(), text(from))),
                in.bits(),
                in.bits(),
                in.bits(),
                in.bits(),
                in.bits(),
                in.number(Integer.MAX_VALUE),
                new Health(Health.State.valueOf(text(in)), text(in)));
    }

    private static WireOutput write(String text, WireOutput out) {
        return out.text(text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) + "..." : text);
    }

    private static String text(WireInput in) {
        return ForeignText.line(in.text(MAX_TEXT_BYTES));
    }
}
