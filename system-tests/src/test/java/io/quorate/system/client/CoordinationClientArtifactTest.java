package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.coordination.Coordination;
import io.quorate.system.Repository;
import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a program with the class path that Maven has resolved for {@code quorate-coordination-client}. */
@Tag("process")
@Timeout(60)
class CoordinationClientArtifactTest {
    @Test
    void aWorkerNeedsNoModuleOfANode(@TempDir Path directory) throws Exception {
        String libraries =
                Files.readString(Repository.module("coordination-client").resolve("target/application-class-path.txt"));
        assertThat(libraries.split(File.pathSeparator))
                .as("api, spi, common, client, coordination, Kryo, SLF4J and HOCON")
                .hasSize(8);
        Path program = Path.of(LockingWorker.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (var members =
                new Members<>(directory, 1, Coordination.MACHINE, "clients.allow.anonymous = [coordination]")) {
            Child.Command command = Child.java()
                    .add("-cp", program + File.pathSeparator + libraries, LockingWorker.class.getName())
                    .add(members.address("n1"), directory.resolve("n2.conf").toString());
            try (Child child = command.converse()) {
                Process worker = child.process();
                assertThat(new String(worker.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .contains(
                                "held: true",
                                "count: 1",
                                "reflection: true",
                                "quorate-runtime is not on the class path");
                assertThat(worker.waitFor()).isZero();
            }
        }
    }
}
