package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.quorate.QuorateModule;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.client.Clients;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.grpc.GrpcDialer;
import io.quorate.transport.grpc.GrpcService;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class GrpcServiceTest {
    @Test
    void aReplicaServesInTheServerOfItsApplication(@TempDir Path directory) throws IOException {
        int port = FreePorts.next();
        String address = "127.0.0.1:" + port;
        Config config =
                ConfigFactory.parseString("quorate { cluster = bank, protocol = raft, transport = grpc, node = n1,"
                        + " clients.allow.anonymous = [Deposit], members.n1 = \"" + address
                        + "\", storage-file.directory = "
                        + ConfigUtil.quoteString(directory.toString()) + "}");
        NettyServerBuilder serverBuilder = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port));
        // @start region=service
        GrpcService service = new GrpcService();
        Server server = serverBuilder.addService(service).build().start();
        Injector injector = Guice.createInjector(
                QuorateModule.of(Bank.class, Bank.MACHINE, config),
                binder -> binder.bind(GrpcService.class).toInstance(service));
        // @end region=service
        Clients clients = Clients.to(address).dialer(new GrpcDialer()).deadline(Members.PATIENCE);
        try (Replica<Bank> replica = injector.getInstance(new Key<Replica<Bank>>() {});
                Client<Bank> client = clients.connect(Bank.MACHINE)) {
            assertThat(client.propose(new Bank.Deposit("anna", 3)).join().orThrow())
                    .isEqualTo(3);
            replica.close();
            assertThat(server.isShutdown()).isFalse();
            assertThatThrownBy(() -> new GrpcDialer().dial(address, Members.PATIENCE))
                    .hasCauseInstanceOf(ConnectException.class);
        } finally {
            server.shutdownNow();
        }
    }
}
