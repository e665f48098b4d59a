package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.testkit.FreePorts;
import io.quorate.testsupport.fake.Relay;
import io.quorate.testsupport.fake.Relay.Stall;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A remote client, such as that of the command {@code lock}, waits for a slow handshake within its deadline. */
@Tag("slow")
final class SlowClientHandshakeTest {
    @ParameterizedTest
    @EnumSource(names = {"SILENT", "CLOSED", "RESET"})
    void aClientConnectsAgainIfTheFirstHandshakeStalls(Stall stall, @TempDir Path directory) throws IOException {
        String address = FreePorts.address();
        Replica<?> node = Quorate.start(
                ConfigFactory.parseString("quorate { cluster = locks, node = n1, protocol = raft, members.n1 = \""
                        + address + "\", clients.allow.anonymous = [coordination], storage-file.directory = "
                        + ConfigUtil.quoteString(directory.resolve("n1").toString()) + "}"),
                Coordination.MACHINE);
        try (node;
                Relay proxy = new Relay(address, stall)) {
            Clients.to(proxy.address())
                    .deadline(AdminNodes.TIMEOUT)
                    .connect(Coordination.MACHINE)
                    .close();
            assertThat(proxy.connections()).isGreaterThan(1);
        }
    }
}
