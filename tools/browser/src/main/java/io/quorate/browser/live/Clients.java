package io.quorate.browser.live;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.browser.nodes.Counter;
import io.quorate.browser.nodes.Nodes;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * The load of one cluster, and its measurements. Each client sends one command per step, if its last one was answered.
 * A client that gets no result in time tries the next node.
 */
final class Clients {
    /** The length of a sample. A time without answers counts as an outage from this length on. */
    static final long SAMPLE_MILLIS = 250;

    private static final int COUNT = 5;
    private static final long TIMEOUT_MILLIS = 500;

    private final Nodes nodes;
    private final List<Client> clients =
            IntStream.range(0, COUNT).mapToObj(Client::new).toList();
    private final List<Sample> samples = new ArrayList<>();
    private DoubleSummaryStatistics latencies = new DoubleSummaryStatistics();
    private long answered;
    private long silentMillis;
    private long earlierOutageMillis;

    /** The answers of one interval. Without answers, the longest wait is not finite. */
    record Sample(double perSecond, double longestMillis) {}

    Clients(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Sends commands, at the start of a step. */
    void send() {
        List<Replica<Counter>> members = nodes.names().stream()
                .flatMap(name -> nodes.replica(name).stream())
                .filter(replica -> replica.status().configuration().isPresent())
                .toList();
        clients.forEach(client -> client.send(members));
    }

    /** Counts the answers, at the end of a step. */
    void collect(long millis) {
        long before = answered;
        clients.forEach(Client::collect);
        if (answered > before) {
            earlierOutageMillis = service().outageMillis();
            silentMillis = 0;
        } else {
            silentMillis += Run.STEP_MILLIS;
        }
        if (millis % SAMPLE_MILLIS == 0) {
            samples.add(new Sample(latencies.getCount() * 1e3 / SAMPLE_MILLIS, latencies.getMax()));
            latencies = new DoubleSummaryStatistics();
        }
    }

    List<Sample> samples() {
        return samples;
    }

    View.Service service() {
        boolean available = silentMillis < SAMPLE_MILLIS;
        return new View.Service(available, answered, earlierOutageMillis + (available ? 0 : silentMillis));
    }

    private record Answer(boolean decided, double millis) {}

    private record Attempt(double millis, CompletableFuture<Answer> answer) {}

    private final class Client {
        /** The position of its node among the running members. */
        private int node;
        /** The time of the first attempt since the last result. */
        private Optional<Double> waitsSince = Optional.empty();

        private Optional<Attempt> attempt = Optional.empty();

        Client(int node) {
            this.node = node;
        }

        void send(List<Replica<Counter>> members) {
            double now = nodes.millis();
            waitsSince = Optional.of(waitsSince.orElse(now));
            if (attempt.isEmpty() && !members.isEmpty()) {
                CompletableFuture<Answer> answer = members.get(node % members.size())
                        .propose(new Counter.Increment())
                        .handle((outcome, failure) -> new Answer(outcome instanceof Outcome.Decided, nodes.millis()));
                attempt = Optional.of(new Attempt(now, answer));
            }
        }

        void collect() {
            Optional<Answer> answer = attempt.map(open -> open.answer.getNow(null));
            if (answer.filter(Answer::decided).isPresent()) {
                answered++;
                latencies.accept(answer.get().millis - waitsSince.orElseThrow());
                waitsSince = Optional.empty();
                attempt = Optional.empty();
            } else if (answer.isPresent() || attempt.filter(this::isLate).isPresent()) {
                node++;
                attempt = Optional.empty();
            }
        }

        private boolean isLate(Attempt open) {
            return nodes.millis() - open.millis >= TIMEOUT_MILLIS;
        }
    }
}
