package io.quorate.cli;

import io.quorate.testkit.internal.platform.Linux;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class GroupWitnessTest {
    /** Otherwise, the second of two waiting signals could be passed on before the first. */
    @Test
    void itsAnswerStaysTheSameUntilTheNextLook() throws InterruptedException {
        Linux.assume("a POSIX shell");
        try (GroupWitness witness = new GroupWitness(JobStarter.ofThisMachine())) {
            long time = System.nanoTime();
            Awaitility.await().during(Duration.ofMillis(500)).until(() -> !witness.knowsAllUpTo(time));
            Awaitility.await().atMost(AdminNodes.TIMEOUT).until(() -> {
                witness.look(System.nanoTime());
                return witness.knowsAllUpTo(time);
            });
        }
    }
}
