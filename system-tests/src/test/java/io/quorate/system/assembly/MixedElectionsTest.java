package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class MixedElectionsTest extends StorageCluster {
    private void startWith(int node, String election) {
        start(node, storage("file", "n" + node) + "leader-election = " + election);
    }

    private String status(int node) {
        StringWriter printed = new StringWriter();
        Main.commandLine()
                .setOut(new PrintWriter(printed, true))
                .execute("admin", "--connect", addresses.get(node - 1), "status");
        return printed.toString();
    }

    @Test
    void theStatusNamesAnotherElectionUntilTheRollingChangeHasEnded() {
        protocol = "omnipaxos";
        startWith(1, "pulse");
        List.of(2, 3).forEach(node -> startWith(node, "ble"));
        for (int node : List.of(1, 2)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(status(node))
                            .contains("the same quorate.leader-election")
                            .doesNotContain("newer release", "all is well"));
        }

        startWith(1, "ble");

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(status(2)).contains("all is well"));
        assertThat(add(1)).isOne();
    }
}
