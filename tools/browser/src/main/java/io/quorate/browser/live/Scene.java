package io.quorate.browser.live;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A prepared script with its explanation. {@code SceneTest} checks that the clusters do what the text says. */
enum Scene {
    AGREE(
            "Three nodes agree",
            "nodes=3",
            "OmniPaxos and Raft both keep one list of commands, the log, on several computers (nodes). The crowned leader"
                    + " adds each command, which is decided once a majority has stored it."),
    LOST_FOLLOWER(
            "One node fails",
            "nodes=3&do=4000:kill:n3,10000:restart:n3",
            "Two of three nodes are still a majority, so the service goes on. When the third node returns, it fetches what"
                    + " it has missed."),
    LOST_LEADER(
            "The leader fails",
            "do=4000:kill-leader",
            "Now there are five nodes. When the leader is silent, the others elect a new one, and clients wait for a moment."),
    NO_MAJORITY(
            "No majority, no decisions",
            "do=4000:kill:n3,4000:kill:n4,4000:kill:n5,9000:repair",
            "Three of five nodes fail, and the other two cannot decide alone. The service continues when a"
                    + " majority is back."),
    QUORUM_LOSS(
            "The leader loses its majority",
            "do=4000:hub:n2",
            "All nodes run, but only the links of n2 still work. Under both protocols, n2 takes over."),
    CONSTRAINED(
            "Only one node still reaches a majority",
            "do=4000:cut:n1:n2,4400:hub:n2",
            "Only n2 reaches a majority, but it has missed some commands. OmniPaxos elects n2 and lets it catch up; Raft"
                    + " elects only a node that is up to date, so it must wait."),
    CHAINED(
            "Three nodes in a chain",
            "nodes=3&do=4000:cut:n1:n2",
            "n2 no longer hears the leader, but n3 hears both. Under both protocols, the leader stays, and the clients of"
                    + " n2 move to another node.");

    final String title;
    final String query;
    final String text;

    Scene(String title, String query, String text) {
        this.title = title;
        this.query = query;
        this.text = text;
    }

    /** Returns all scenes for the page, by their names in addresses. */
    static Map<String, Map<String, String>> all() {
        return Stream.of(values())
                .collect(Collectors.toMap(
                        scene -> scene.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                        scene -> Map.of("title", scene.title, "query", scene.query, "text", scene.text)));
    }
}
