package io.quorate.system.compatibility.data;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.io.IOException;

/**
 * What a build has written into a cluster, with the answers that it gave. Another build then has to open the cluster's
 * directories, and give the same answers.
 *
 * <p>{@link StoredSamples} keeps these records as JSON, so the names of their components cannot change.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(name = "contents", value = WrittenContents.class),
    @JsonSubTypes.Type(name = "failures", value = WrittenFailures.class),
    @JsonSubTypes.Type(name = "members", value = WrittenMembers.class),
    @JsonSubTypes.Type(name = "refusals", value = RefusedCommands.class),
    @JsonSubTypes.Type(name = "copy", value = RestoredCopy.class),
    @JsonSubTypes.Type(name = "events", value = WrittenEvents.class),
    @JsonSubTypes.Type(name = "log", value = WholeLog.class),
    @JsonSubTypes.Type(name = "change", value = InterruptedChange.class),
    @JsonSubTypes.Type(name = "undecided", value = UndecidedFailure.class)
})
interface WrittenData {
    /** Starts the cluster in a process, asserts that nothing is missing, and writes more. Leaves the cluster running. */
    void assertOpens(Cluster cluster, HostProcess reader) throws IOException;
}
