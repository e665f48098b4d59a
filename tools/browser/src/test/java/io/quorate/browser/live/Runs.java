package io.quorate.browser.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Plays runs without a page. */
final class Runs {
    private Runs() {}

    static Run simulated(String query) {
        return new Run(Script.of(Scene.complete(new Query(query))), Protocols.DEFAULT, false);
    }

    static Run simulated(String query, String... protocols) {
        return new Run(Script.of(Scene.complete(new Query(query))), new Protocols(List.of(protocols)), false);
    }

    /** Plays a run up to a time, and returns its clusters in the order of their protocols. */
    static List<View.Cluster> at(Run run, long millis) {
        while (run.millis() < millis) {
            run.step();
        }
        return run.view().clusters();
    }

    static List<String> withRole(View.Cluster cluster, String role) {
        return cluster.nodes().stream()
                .filter(node -> node.role().equals(role))
                .map(View.Node::name)
                .toList();
    }

    static void servesWithLeader(View.Cluster cluster, String leader) {
        assertThat(cluster.service().available()).as("service of %s", cluster).isTrue();
        assertThat(withRole(cluster, "leader")).as("the leaders of %s", cluster).containsExactly(leader);
    }
}
