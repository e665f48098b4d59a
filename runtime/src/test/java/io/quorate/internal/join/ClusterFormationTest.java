package io.quorate.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.Tasks;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("SLF4J returns substitute loggers while another class initializes it")
class ClusterFormationTest {
    private static final UUID DIRECTORY = new UUID(1, 2);

    private static Hello hello(String node) {
        return new Hello("orders", NodeId.of(node), DIRECTORY, new Hello.Start(1, 1, 1), node + ":1", List.of());
    }

    private final Tasks disk = new Tasks();
    private final Tasks loop = new Tasks();
    private final List<Epoch> opened = new ArrayList<>();
    private final List<NodeId> knocked = new ArrayList<>();

    private ClusterFormation begun(String... nodes) {
        Hello me = hello("n1");
        ClusterFormation formation = new ClusterFormation(
                me,
                new Identity("orders", me.node(), DIRECTORY, me.start(), "raft", Optional.empty(), Optional.empty()),
                new LogWriter(new FakeStorage(), 0, disk, loop, System::nanoTime, failure -> {}),
                (to, message) -> {},
                knocked::add,
                opened::add);
        TreeMap<NodeId, String> members = new TreeMap<>();
        List.of(nodes).forEach(node -> members.put(NodeId.of(node), node + ":1"));
        formation.begin(
                new InitialCluster("orders", "raft", members, Quorums.majority(nodes.length), false), List.of());
        return formation;
    }

    @Test
    void theClusterBeginsWhenItsFirstConfigurationIsOnDisk() {
        begun("n1");
        assertThat(opened).isEmpty();
        disk.runAll();
        loop.runAll();
        assertThat(opened).hasSize(1);
    }

    @Test
    void aReplicaThatIsClosedMeanwhileDoesNotTakePart() {
        ClusterFormation formation = begun("n1");
        disk.runAll();
        formation.end("closed");
        loop.runAll();
        assertThat(opened).isEmpty();
    }

    /** An operator reads the log, not the status, if a new cluster does not answer. */
    @Test
    void theLogNamesANodeWithOtherSettings() {
        ClusterFormation formation = begun("n1", "n2");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(ClusterFormation.class);
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        lines.start();
        try {
            formation.blank(hello("n2"), new RuntimeMessage.Blank(DIRECTORY, 4711));
            formation.tick();
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.startsWith("n1 does not take part yet: the settings of [n2] differ"));
    }

    @Test
    void theAutopilotLearnsWhichNodesWereAsked() {
        begun("n1", "n2", "n3").tick();
        assertThat(knocked).containsExactly(NodeId.of("n2"), NodeId.of("n3"));
    }
}
