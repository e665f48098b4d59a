package io.quorate.benchmarks.process;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * Starts each replica of a candidate in a process of its own.
 *
 * @param name the candidate's name
 * @param command creates the command line of a replica's process
 */
public record RemoteCandidate(String name, Function<NodeSpec, List<String>> command) implements Candidate {
    @Override
    public Node start(NodeSpec spec) throws IOException {
        return new RemoteNode(command.apply(spec));
    }
}
