package io.quorate.examples.ranking;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Players with points. Each node may keep a ranking of them, which does not slow the commands. */
public final class RankingExample {
    private final TreeMap<String, Long> points = new TreeMap<>();

    /** Gives points to a player. */
    public record Score(String player, long points) implements Command<RankingExample, Long> {
        @Override
        public Long apply(RankingExample game, Context context) {
            return game.points.merge(player, points, Long::sum);
        }
    }

    public static final StateMachine<RankingExample> MACHINE =
            StateMachine.of(RankingExample::new).command(1, Score.class);

    /** A copy of the state that follows the commands of a replica. */
    public static final class Ranking implements Subscriber {
        private final Replica<RankingExample> replica;
        private Map<String, Long> points = new TreeMap<>();
        private long lastIndex;

        /** Begins with an empty copy. */
        public Ranking(Replica<RankingExample> replica) {
            this.replica = replica;
            replica.subscribe(0, this);
        }

        @Override
        public synchronized void applied(long index, Command<?, ?> command) {
            if (command instanceof Score score) {
                points.merge(score.player, score.points, Long::sum);
            }
            lastIndex = index;
            notifyAll();
        }

        @Override
        public synchronized void behind(long index) {
            var state = replica.read(game -> new TreeMap<>(game.points)).join();
            if (!(state instanceof Outcome.Decided<TreeMap<String, Long>> now)) {
                throw new IllegalStateException("no answer yet: " + state); // this method is called again
            }
            points = now.result();
            lastIndex = now.index();
            replica.subscribe(lastIndex, this);
            notifyAll();
        }

        /** Returns the players with most points first, once this copy contains the command at an index. */
        public synchronized List<String> players(long index) throws InterruptedException {
            while (lastIndex < index) {
                wait();
            }
            return points.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /** Gives points on n1 and n2, and asks for the ranking on n3. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path data = Files.createTempDirectory("ranking");
        var members = Map.of("n1", "127.0.0.1:7431", "n2", "127.0.0.1:7432", "n3", "127.0.0.1:7433");
        try (var n1 = Quorate.start("n1", members, data.resolve("n1"), MACHINE);
                var n2 = Quorate.start("n2", members, data.resolve("n2"), MACHINE);
                var n3 = Quorate.start("n3", members, data.resolve("n3"), MACHINE)) {
            Ranking ranking = new Ranking(n3);
            n1.propose(new Score("alice", 3)).join().orThrow();
            n2.propose(new Score("bob", 5)).join().orThrow();
            if (n1.propose(new Score("alice", 4)).join() instanceof Outcome.Decided<Long> last) {
                System.out.println("n3 ranks " + ranking.players(last.index()));
            }
        }
    }
}
