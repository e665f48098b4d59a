package io.quorate.system.compatibility.data;

import java.io.IOException;
import java.nio.file.Path;

/** A cluster with the data that a build has written into it. */
record WrittenCluster(Cluster cluster, WrittenData data) {
    /** Fills a new cluster. Closes n3, and leaves the other nodes running, so that the caller can kill them. */
    static WrittenCluster write(Path parent, Application application, String protocol, HostProcess writer)
            throws IOException {
        if (application == Application.POINT) {
            return RestoredCopy.makeAtPoint(parent, protocol, writer);
        }
        WrittenCluster written;
        if (application == Application.AUTOPILOT) {
            JoinedCluster joined = JoinedCluster.form(parent, protocol, "", writer);
            written = new WrittenCluster(joined.cluster(), WrittenMembers.write(joined, writer));
        } else {
            Cluster cluster = Cluster.create(parent, application.toString(), protocol, application, "");
            written = new WrittenCluster(cluster, fill(cluster, writer));
        }
        written.cluster.node(3).stop();
        return written;
    }

    private static WrittenData fill(Cluster cluster, HostProcess writer) throws IOException {
        return switch (cluster.application()) {
            case FAILING_MEMORY, FAILING_SQLITE, FAILING_ROCKSDB -> WrittenFailures.write(cluster, writer);
            case REFUSALS -> RefusedCommands.writeIntoLog(cluster, writer);
            case EVENTS_MEMORY, EVENTS_SQLITE -> WrittenEvents.write(cluster, writer);
            case COPY -> RestoredCopy.make(cluster, writer, writer);
            default -> WrittenContents.write(cluster, writer);
        };
    }

    void assertOpens(HostProcess reader) throws IOException {
        data.assertOpens(cluster, reader);
        cluster.stop();
    }
}
