package etcd;

import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Status;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import java.util.stream.Stream;

/** Describes the cluster in etcd's terms, and refers all other administration to Quorate's commands. */
record Administration(Replica<Keys> replica) {
    /** Kubernetes requests the progress of its watches only from servers that order it correctly, as etcd does from this version on. */
    private static final String VERSION = "3.5.13";

    StatusResponse status(Keys keys) {
        ReplicaStatus status = replica.status();
        return StatusResponse.newBuilder()
                .setHeader(keys.header().toBuilder().setMemberId(numberOf(status.node())))
                .setVersion(VERSION)
                .setDbSize(keys.usedBytes())
                .setDbSizeInUse(keys.usedBytes())
                .setLeader(status.leader().map(Administration::numberOf).orElse(0L))
                .setIsLearner(!status.configuration().orElseThrow().isVoter(status.node()))
                .setRaftIndex(status.decided())
                .setRaftAppliedIndex(status.applied())
                .build();
    }

    MemberListResponse members(Keys keys) {
        MemberListResponse.Builder response = MemberListResponse.newBuilder().setHeader(keys.header());
        Configuration configuration = replica.status().configuration().orElseThrow();
        configuration
                .members()
                .forEach(member -> response.addMembersBuilder()
                        .setID(numberOf(member.id()))
                        .setName(member.id().text())
                        .setIsLearner(!configuration.isVoter(member.id()))
                        .addPeerURLs(member.address())
                        .addAllClientURLs(Stream.ofNullable(
                                        keys.clientUrls.get(member.id().text()))
                                .toList()));
        return response.build();
    }

    private static long numberOf(NodeId node) {
        return Integer.toUnsignedLong(node.text().hashCode());
    }

    /** A full store raises no alarm, because it accepts writes again as soon as it has room. */
    static AlarmResponse alarms(AlarmRequest request, Keys keys) {
        if (request.getAction() != AlarmRequest.AlarmAction.GET) {
            throw Status.UNIMPLEMENTED
                    .withDescription("this server has no alarms")
                    .asRuntimeException();
        }
        return AlarmResponse.newBuilder().setHeader(keys.header()).build();
    }

    static Status unimplemented(String method) {
        String advice = switch (method.substring(method.indexOf('/') + 1)) {
            case "MemberAdd", "MemberRemove", "MemberPromote" -> "use quorate admin reconfigure";
            case "MemberUpdate" -> "use quorate admin update-address";
            case "MoveLeader" -> "use quorate admin transfer";
            case "Snapshot" -> "use quorate admin backup";
            case "Hash", "HashKV" -> "use quorate admin check";
            case "Defragment" -> "a compaction alone frees the space";
            default -> method.startsWith(AuthGrpc.SERVICE_NAME) ? "it has no authentication" : "see its README";
        };
        return Status.UNIMPLEMENTED.withDescription("this server does not implement " + method + "; " + advice);
    }
}
