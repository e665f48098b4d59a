package io.quorate.browser.live;

import io.quorate.browser.nodes.Link;
import io.quorate.browser.report.Chart;
import java.util.List;

/**
 * Everything that the page shows at one moment.
 *
 * @param millis the time since the start of the run
 */
record View(long millis, Inputs inputs, List<Cluster> clusters, Chart throughput, Chart latency) {
    /**
     * The inputs of the run so far.
     *
     * @param script the query of the address that repeats the run
     * @param scene the name of the scene whose text describes this run; empty if there is none
     */
    record Inputs(String script, String scene) {
        static Inputs of(Script script) {
            return new Inputs(
                    script.toString(),
                    Scene.describing(script).map(Scene::toString).orElse(""));
        }
    }

    /**
     * One cluster.
     *
     * @param name its present protocol, and after a switch also the first one
     * @param phases the phases of the latest change of the members or the protocol
     * @param events the latest events, the newest first
     * @param autopilot one element with the autopilot, otherwise none
     */
    record Cluster(
            String name,
            List<Node> nodes,
            List<Link> cut,
            Service service,
            List<Phase> phases,
            List<Event> events,
            List<Autopilot> autopilot) {}

    /**
     * The report of a cluster with the autopilot.
     *
     * @param tolerance the number of voters that may fail now
     * @param outlook what the autopilot does next, as in {@code admin status}
     */
    record Autopilot(int tolerance, String outlook) {}

    /**
     * One node, as it reports itself.
     *
     * @param role its role, or one of "down", "paused", "waiting", "standby" and "removed"
     * @param round its ballot, term or round; empty if it has none
     * @param problem the reason why it cannot serve clients; empty if it can
     */
    record Node(String name, String role, String round, long last, long decided, String problem) {
        /** Returns this node in the words of the autopilot. */
        Node withLearnerAsStandby() {
            return role.equals("learner") ? new Node(name, "standby", round, last, decided, problem) : this;
        }
    }

    /**
     * The experience of the clients.
     *
     * @param available true if a client has had an answer recently
     * @param answered the number of commands whose clients have had the result
     * @param outageMillis the total time without service
     */
    record Service(boolean available, long answered, long outageMillis) {}

    /** A phase of a change, and its duration so far. */
    record Phase(String name, long millis, boolean ended) {}

    /**
     * One line of a cluster's history.
     *
     * @param number its position in that history, from 1
     */
    record Event(int number, long millis, String text, Kind kind) {
        enum Kind {
            ACTION,
            OBSERVATION,
            /** The reason why an action had no effect, or may have had none. */
            REFUSAL
        }
    }
}
