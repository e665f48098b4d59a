package io.quorate.system.compatibility.data.formats;

import static io.quorate.system.compatibility.data.formats.Values.GENESIS;
import static io.quorate.system.compatibility.data.formats.Values.MARK;
import static io.quorate.system.compatibility.data.formats.Values.MEMBER;
import static io.quorate.system.compatibility.data.formats.Values.N1;
import static io.quorate.system.compatibility.data.formats.Values.N2;
import static io.quorate.system.compatibility.data.formats.Values.SNAPSHOT;

import io.quorate.api.Change;
import io.quorate.api.Codec;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.admin.NodeReport;
import io.quorate.internal.admin.NodeView;
import io.quorate.internal.admin.ReleaseList;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.change.DryRun;
import io.quorate.spi.wire.WireInput;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The requests of administrators and their answers. They have no version, so a new layout needs a new kind. */
final class AdminSamples {
    private static final Class<?> CODECS = Internals.type("io.quorate.internal.admin.AdminCodec");

    private AdminSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(
                        samples("admin/request-", "REQUESTS", requests()),
                        samples("admin/change-", "CHANGES", changes()),
                        samples("admin/answer-", "ANSWERS", answers()))
                .flatMap(List::stream);
    }

    private static List<Sample<?>> samples(String prefix, String constant, List<Object> values) {
        Codec<?> codec = (Codec<?>) Internals.field(CODECS, constant);
        MessageSamples.assertEachKindHasASample(codec, values);
        List<Sample<?>> samples = new ArrayList<>();
        for (Object value : values) {
            boolean hasConfiguration = value instanceof ChangeRequest.Reconfigure
                    || value instanceof NodeView
                    || value instanceof Change.Result.Done;
            samples.add(new Sample<Object>(
                    prefix + new WireInput(encode(codec, value)).number(),
                    value,
                    one -> encode(codec, one),
                    bytes -> codec.decode(ByteBuffer.wrap(bytes)),
                    hasConfiguration ? List.of(Format.CONFIGURATION) : List.of()));
        }
        return samples;
    }

    private static byte[] encode(Codec<?> codec, Object value) {
        return (byte[]) Internals.call(codec, "encode", value);
    }

    private static List<Object> requests() {
        return List.of(
                new AdminRequest.Status(),
                new AdminRequest.Snapshot(),
                new AdminRequest.Check(),
                new AdminRequest.Change(new ChangeRequest.RemoveLearner(N2), true),
                new AdminRequest.Backup(true),
                new AdminRequest.Part(MARK, 300),
                new AdminRequest.Types(300),
                new AdminRequest.Releases(),
                new AdminRequest.Skip(300, true),
                new AdminRequest.OfFailedTimers(true, 300));
    }

    private static List<Object> changes() {
        return List.of(
                new ChangeRequest.Reconfigure(GENESIS),
                new ChangeRequest.AddLearner(N2, true),
                new ChangeRequest.RemoveLearner(N2),
                new ChangeRequest.UpdateAddress(N2, "h:2"),
                new ChangeRequest.TransferLeadership(N2));
    }

    private static List<Object> answers() {
        ReplicaStatus status = new ReplicaStatus(
                N1,
                Role.LEADER,
                Optional.of(N2),
                Optional.of(GENESIS),
                List.of(MEMBER),
                300,
                299,
                298,
                100,
                200,
                3,
                new ReplicaStatus.Health(ReplicaStatus.Health.State.NO_QUORUM, "detail"));
        return List.of(
                new NodeView(
                        "orders",
                        "h:1",
                        status,
                        List.of(new NodeView.Other(N2, true, 250)),
                        List.of(new NodeView.FirstMember(N2, "h:2", true)),
                        "change",
                        List.of("note"),
                        Optional.of(Instant.ofEpochSecond(1_700_000_000))),
                new StateCheck(300, new TreeMap<>(Map.of(N1, "digest"))),
                300L,
                new DryRun(true, List.of("step")),
                new Change.Progress(Change.Progress.Step.CATCHING_UP, "detail"),
                new Change.Result.Done(GENESIS),
                new Change.Result.Refused("reason", true),
                new Change.Result.Unknown("reason"),
                SNAPSHOT,
                new byte[] {1, 2},
                new ReleaseList(List.of(
                        new NodeReport.Running(N1, Optional.of("1.2.0"), Optional.of(3)),
                        new NodeReport.Running(N2, Optional.empty(), Optional.empty()))));
    }
}
