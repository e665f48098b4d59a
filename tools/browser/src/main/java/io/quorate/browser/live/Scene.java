package io.quorate.browser.live;

import com.google.common.collect.ImmutableMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A prepared script with its explanation. {@code SceneTest} checks that the clusters do what the text says. */
enum Scene {
    AGREE(
            "Three nodes agree",
            "nodes=3",
            "A consensus protocol keeps one list of commands, the log, on several computers (nodes). The crowned leader"
                    + " adds each command, which is decided once a majority has stored it.",
            Map.of()),
    LOST_FOLLOWER(
            "One node fails",
            "nodes=3&do=4000:kill:n3,10000:restart:n3",
            "Two of three nodes are still a majority, so the service goes on. When the third node returns, it fetches what"
                    + " it has missed.",
            Map.of()),
    LOST_LEADER(
            "The leader fails",
            "do=4000:kill-leader",
            "Now there are five nodes. After 4 s, the leader's process ends, and the others see its connections close.",
            Map.of("omnipaxos", Outcome.ELECTION, "raft", Outcome.ELECTION, "toy", Outcome.FIXED_LEADER)),
    NO_MAJORITY(
            "No majority, no decisions",
            "do=4000:kill:n3,4000:kill:n4,4000:kill:n5,9000:repair",
            "After 4 s, three of five nodes fail, and the other two cannot decide alone. The service continues when a"
                    + " majority is back.",
            Map.of()),
    QUORUM_LOSS(
            "The leader loses its majority",
            "do=4000:hub:n2",
            "All five nodes run, but after 4 s only the links of n2 still work.",
            Map.of("omnipaxos", Outcome.HUB_LEADS, "raft", Outcome.HUB_LEADS, "toy", Outcome.FIXED_LEADER)),
    CONSTRAINED(
            "Only one node still reaches a majority",
            "do=4000:cut:n1:n2,4400:hub:n2",
            "After 4.4 s, only n2 reaches a majority, but it has missed some commands.",
            Map.of("omnipaxos", Outcome.HUB_CATCHES_UP, "raft", Outcome.HUB_LAGS, "toy", Outcome.FIXED_LEADER)),
    CHAINED(
            "Three nodes in a chain",
            "nodes=3&do=4000:cut:n1:n2",
            "After 4 s, n2 no longer hears n1, but n3 hears both.",
            Map.of("omnipaxos", Outcome.LEADER_STAYS, "raft", Outcome.LEADER_STAYS, "toy", Outcome.LEADER_STAYS)),
    TAKEOVER(
            "A standby takes over",
            "autopilot=1&do=4000:kill:n3",
            "The autopilot keeps three voters. n4 and n5 are standbys, which store the log but do not vote. When n3 has"
                    + " been silent for 5 s, one of them gets its vote. Restart n3, and it soon becomes a standby.",
            Map.of());

    private static final List<Scene> STORY =
            List.of(AGREE, LOST_FOLLOWER, LOST_LEADER, NO_MAJORITY, QUORUM_LOSS, CONSTRAINED);

    /** What happens in a scene under a protocol. */
    private enum Outcome {
        ELECTION("the others elect a new leader, and clients hardly wait"),
        FIXED_LEADER("only n1 may lead, so the service stops"),
        HUB_LEADS("n2 takes over"),
        HUB_CATCHES_UP("n2 is elected and catches up"),
        HUB_LAGS("only a node that is up to date can be elected, so clients must wait"),
        LEADER_STAYS("the leader stays, and the clients of n2 move to another node");

        private final String words;

        Outcome(String words) {
            this.words = words;
        }
    }

    final String title;
    final String query;
    /** Holds for every protocol. */
    private final String situation;
    /** By the name of the protocol. The text predicts nothing for the others. */
    private final ImmutableMap<String, Outcome> outcomes;

    Scene(String title, String query, String situation, Map<String, Outcome> outcomes) {
        this.title = title;
        this.query = query;
        this.situation = situation;
        this.outcomes = ImmutableMap.copyOf(outcomes);
    }

    /** Returns the situation, and what happens under those of the shown protocols whose outcome is known. */
    String text(Protocols shown) {
        Map<Outcome, List<String>> byOutcome = shown.names().stream()
                .filter(outcomes::containsKey)
                .collect(Collectors.groupingBy(outcomes::get, LinkedHashMap::new, Collectors.toList()));
        return situation
                + byOutcome.entrySet().stream()
                        .map(one -> " Under " + Vocabulary.titles(one.getValue()) + ", " + one.getKey().words + ".")
                        .collect(Collectors.joining());
    }

    /** Returns the scene that has exactly these nodes and actions. Its text holds for any seed, but for no other script. */
    static Optional<Scene> describing(Script run) {
        return Stream.of(values())
                .filter(scene -> run.equals(Script.of(new Query(scene.query + "&seed=" + run.seed()))))
                .findFirst();
    }

    /** Checks the parameters {@code scene} and {@code story}, and adds the scene's parameters that an address lacks. */
    static Query complete(Query address) {
        String name = address.text("scene");
        Optional<Scene> scene =
                Stream.of(values()).filter(one -> one.toString().equals(name)).findFirst();
        if (address.has("scene") && scene.isEmpty()) {
            throw new IllegalArgumentException("'" + name + "' is not a scene; use one of " + List.of(values()));
        }
        if (!address.text("story").isEmpty()) {
            throw new IllegalArgumentException("story takes no value");
        }
        if (address.has("story") && scene.filter(STORY::contains).isEmpty()) {
            throw new IllegalArgumentException("story needs one of the scenes " + STORY);
        }
        return address.withDefaults(scene.map(one -> one.query).orElse(""));
    }

    /** Returns the texts of all scenes by their names, and the names of the story's scenes. */
    static Map<String, Object> all(Protocols shown) {
        return Map.of(
                "scenes",
                Stream.of(values())
                        .collect(Collectors.toMap(
                                Scene::toString, scene -> Map.of("title", scene.title, "text", scene.text(shown)))),
                "story",
                STORY.stream().map(Scene::toString).toList());
    }

    /** Returns the name in addresses. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
