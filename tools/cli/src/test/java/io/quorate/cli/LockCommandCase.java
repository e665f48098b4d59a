package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The common part of tests of {@code lock}: a node in this process, and the commands that run under its locks. */
@Timeout(90)
abstract class LockCommandCase {
    /** Starts a child that ignores SIGTERM and writes its id to the file $0. The script itself notes SIGTERM in $0.term. */
    static final String STUBBORN = """
            trap 'touch "$0.term"; exit' TERM
            sh -c 'trap "" TERM; echo $$ > "$0.new"; mv "$0.new" "$0"; exec sleep 80' "$0" &
            wait""";

    @TempDir
    Path directory;

    final String address = FreePorts.address();
    final StringWriter output = new StringWriter();
    final List<ProcessHandle> started = new ArrayList<>();
    Replica<?> node;
    Coordination member;

    @BeforeEach
    void needsAShell() {
        Linux.assume("a POSIX shell and signals");
    }

    void start(StateMachine<?> machine, String settings) {
        node = Quorate.start(
                ConfigFactory.parseString(
                        "quorate { cluster = locks, node = n1, protocol = raft, members.n1 = \"" + address
                                + "\", storage-file.directory = "
                                + ConfigUtil.quoteString(directory.resolve("n1").toString())
                                + "\n" + settings + "}"),
                machine);
        member = Coordination.of(node);
    }

    void start() {
        start(Coordination.MACHINE, "clients.allow.anonymous = [coordination]");
    }

    @AfterEach
    void stop() {
        started.forEach(ProcessHandle::destroyForcibly);
        if (node != null) {
            member.close();
            node.close();
        }
    }

    String[] arguments(String options, String... command) {
        return Stream.concat(Stream.of(("lock --connect " + address + " " + options).split(" ")), Stream.of(command))
                .toArray(String[]::new);
    }

    int execute(String... args) {
        PrintWriter writer = new PrintWriter(output);
        return Main.commandLine().setOut(writer).setErr(writer).execute(args);
    }

    String lock(int exitCode, String options, String... command) {
        output.getBuffer().setLength(0);
        assertThat(execute(arguments(options, command))).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    Process spawn(String options, String... command) throws IOException {
        Process process = Child.java(Main.class)
                .add(arguments(options, command))
                .builder()
                .start();
        started.add(process.toHandle());
        return process;
    }

    ProcessHandle awaitChild(Path file) throws IOException {
        Awaitility.await().atMost(AdminNodes.TIMEOUT).until(() -> Files.exists(file));
        ProcessHandle child =
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).orElseThrow();
        started.add(child);
        return child;
    }

    /** A killed orphan counts as alive until the system has reaped it, but it has no program any more. */
    static boolean runs(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }
}
