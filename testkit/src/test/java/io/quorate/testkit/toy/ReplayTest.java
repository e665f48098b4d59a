package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.spi.Channel;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.wire.MessageCodec;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.internal.verdict.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands that the simulator prints work for a protocol that the script {@code quorate} does not know. */
public final class ReplayTest {
    /** The toy protocol with a bug, as its author would write the factory. It is no plugin. */
    public static class HastyFactory implements ProtocolFactory {
        @Override
        public String name() {
            return "hasty";
        }

        @Override
        public Optional<byte[]> firstState(NodeId leader) {
            return Optional.empty();
        }

        @Override
        public Protocol create(ProtocolSetup setup) {
            return new SimulationTest.Hasty(setup);
        }

        @Override
        public MessageCodec codec(Channel channel) {
            return new ToyFactory().codec(channel);
        }
    }

    @Test
    @Tag("process")
    @Tag("search")
    @DisabledOnOs(OS.WINDOWS)
    void thePrintedCommandsRepeatTheViolationInAnyDirectory(@TempDir Path elsewhere) throws Exception {
        String verdict =
                Seeds.firstFailure(new HastyFactory(), 1, 1).orElseThrow().getMessage();

        String replayed = outputOfViolation(command(verdict, "replay it with "), elsewhere);
        assertThat(replayed).contains(verdict.lines().findFirst().orElseThrow());

        String shrunk = outputOfViolation(command(replayed, "see it with "), elsewhere);
        assertThat(shrunk).contains("before it is durable on an accept quorum");
    }

    @Test
    void aFactoryThatNoOtherProcessCanCreateGetsALineOfJava() {
        assertThat(Replay.of(new HastyFactory() {}, 7, "3,17"))
                .isEqualTo("new Simulator(factory, System.out).one(7L, Set.of(3,17))");
    }

    private static String command(String text, String introduction) {
        return text.lines()
                .filter(line -> line.startsWith(introduction))
                .findFirst()
                .orElseThrow()
                .substring(introduction.length());
    }

    private static String outputOfViolation(String command, Path directory) throws IOException {
        Child.Result result = Child.command("sh", "-c", command).in(directory).run();
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        return result.output();
    }
}
