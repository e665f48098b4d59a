package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.Secret;
import io.quorate.spring.SchedulerLockTest.MachineWithPart;
import io.quorate.spring.SchedulerLockTest.Report;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpDialer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

@Tag("slow")
class ClientAutoConfigurationTest extends StarterCase {
    private final String address = FreePorts.address();

    record Till(Client<Counter> client) {}

    record OfAnotherState(Client<String> client) {}

    private static ApplicationContextRunner withoutSettings() {
        return new ApplicationContextRunner().withConfiguration(listedConfigurations());
    }

    private ApplicationContextRunner client() {
        return withoutSettings().withPropertyValues("quorate.client.addresses=" + address);
    }

    private ApplicationContextRunner member() {
        return withAllLibraries()
                .withPropertyValues("quorate.members.n1=" + address, "quorate.clients.allow.anonymous[0]=coordination");
    }

    private static String health(ApplicationContext context) {
        ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
        return availability.getLivenessState() + " " + availability.getReadinessState() + " "
                + context.getBean(HealthIndicator.class).health();
    }

    private static void awaitHealth(ApplicationContext context, String beginning) {
        await().pollInterval(Duration.ofMillis(5))
                .untilAsserted(() -> assertThat(health(context)).startsWith(beginning));
    }

    @Test
    void aClientStartsBeforeItsClusterAndIsReadyOnlyWithIt() {
        String waiting = "CORRECT REFUSING_TRAFFIC OUT_OF_SERVICE {quorateClient={state=no-quorum, reason=";
        client().withUserConfiguration(MachineWithPart.class, Till.class).run(client -> {
            AvailabilityChangeEvent.publish(client, LivenessState.CORRECT);
            AvailabilityChangeEvent.publish(client, ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(client).doesNotHaveBean(Replica.class);
            assertThat(health(client)).startsWith(waiting);

            member().withPropertyValues("quorate.clients.allow.anonymous[1]=Add")
                    .withUserConfiguration(MachineWithPart.class, Till.class)
                    .run(member -> {
                        awaitHealth(client, "CORRECT ACCEPTING_TRAFFIC UP {quorateClient={state=serving}}");
                        client.getBean(Till.class)
                                .client()
                                .propose(new Add(40))
                                .join()
                                .orThrow();
                        Client<Counter> local = member.getBean(Till.class).client();
                        assertThat(local).isSameAs(member.getBean(Replica.class));
                        assertThat(local.propose(new Add(2)).join().orThrow()).isEqualTo(42);
                    });

            awaitHealth(client, waiting);
        });
    }

    @Test
    void aClientConnectsThroughTheDialerBean() {
        Dialer other = (node, timeout) -> {
            throw new Dialer.RefusedException("another transport");
        };
        for (var runner : List.of(client(), client().withUserConfiguration(MachineWithPart.class))) {
            runner.withBean("quorateClientDialer", Dialer.class, () -> other)
                    .run(client -> await().untilAsserted(
                                    () -> assertThat(health(client)).contains("another transport")));
        }
    }

    @Test
    void aClientIgnoresTheDialerOfAnAdministrator(@TempDir Path certificates) throws IOException {
        Instant now = Instant.now();
        CertificateAuthority.create(now)
                .issue(new CertifiedName("other", CertifiedName.Role.ADMIN, "anna"), now, now.plusSeconds(600))
                .write(certificates.resolve("anna"));
        Dialer administrator = new TcpDialer().certified(certificates.resolve("anna"))::dial;
        member().run(member -> client().withBean(Dialer.class, () -> administrator)
                .run(client ->
                        await().untilAsserted(() -> assertThat(health(client)).contains("state=serving"))));
    }

    @Test
    void bothTlsDirectoriesTakeASecret(@TempDir Path secret) throws IOException {
        Secret.create(secret);
        member().withPropertyValues("quorate.transport-tcp.tls.directory=" + secret)
                .run(member -> {
                    client().withPropertyValues("quorate.client.tls.directory=" + secret)
                            .run(client -> await().untilAsserted(
                                            () -> assertThat(health(client)).contains("state=serving")));
                    // This client has the secret in QUORATE_SECRET, which the member's directory overrides.
                    client().run(client -> await().untilAsserted(() -> assertThat(health(client))
                            .contains("state=no-quorum", "secret")
                            .doesNotContain(System.getenv("QUORATE_SECRET"))));
                });
    }

    @Test
    void aMemberBeyondLoopbackAndItsClientNeedOnlyTheVariable() {
        member().withPropertyValues("quorate.transport-tcp.bind=" + address.replace("127.0.0.1", "0.0.0.0"))
                .run(member -> client().run(client ->
                        await().untilAsserted(() -> assertThat(health(client)).contains("state=serving"))));
    }

    @Test
    void theAddressesMayNameAGroup() {
        String group = address + "/7";
        member().withPropertyValues("quorate.members.n1=" + group)
                .run(member -> client().withPropertyValues("quorate.client.addresses=" + group)
                        .run(client -> {
                            AvailabilityChangeEvent.publish(client, LivenessState.CORRECT);
                            AvailabilityChangeEvent.publish(client, ReadinessState.ACCEPTING_TRAFFIC);
                            awaitHealth(client, "CORRECT ACCEPTING_TRAFFIC");
                        }));
    }

    @Test
    void aClientThatFindsOnlyAnotherClusterIsNotAlive(@TempDir Path other) {
        client().run(client -> {
            AvailabilityChangeEvent.publish(client, LivenessState.CORRECT);
            AvailabilityChangeEvent.publish(client, ReadinessState.ACCEPTING_TRAFFIC);
            member().run(member -> awaitHealth(client, "CORRECT ACCEPTING_TRAFFIC"));

            member().withPropertyValues("quorate.cluster=other", "quorate.storage-file.directory=" + other)
                    .run(member -> awaitHealth(client, "BROKEN REFUSING_TRAFFIC DOWN"));

            member().run(member -> awaitHealth(client, "CORRECT ACCEPTING_TRAFFIC"));
        });
    }

    @Test
    void aClientWithoutAMachineSharesTheLocksOfTheMembers() {
        var application = client().withBean(Report.class);
        member().run(member -> application.run(client -> {
            List<String> runs = new ArrayList<>();
            Report report = client.getBean(Report.class);
            SimpleLock ofMember = SchedulerLockTest.lock(member).orElseThrow();
            report.write(() -> runs.add("while the member has the lock"));
            ofMember.unlock();
            report.write(() -> runs.add("afterwards"));
            assertThat(runs).containsExactly("afterwards");
        }));
    }

    /** Spring closes beans in the reverse order of their creation, and the scheduler is the oldest one here. */
    @Test
    void theClientIsClosedAfterTheSchedulers() {
        List<Client<?>> clients = new ArrayList<>();
        List<Health.State> states = new ArrayList<>();
        Runnable note = () -> states.add(clients.get(0).health().state());
        client().withUserConfiguration(Machine.class)
                .withClassLoader(new FilteredClassLoader(Coordination.class, LockProvider.class))
                .withBean(ThreadPoolTaskScheduler.class, () -> new ThreadPoolTaskScheduler() {
                    @Override
                    public void destroy() {
                        note.run();
                        super.destroy();
                    }
                })
                .run(context -> clients.add(context.getBean(Client.class)));
        note.run();

        assertThat(states).containsExactly(Health.State.NO_QUORUM, Health.State.CLOSED);
    }

    @Test
    void variablesSetTheAddressesAndTheDeadline() {
        var variables = variables(
                "QUORATE_CLIENT_ADDRESSES=" + address + "," + FreePorts.address(), "QUORATE_CLIENT_DEADLINE=20ms");
        withoutSettings()
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(variables))
                .withUserConfiguration(MachineWithPart.class, Till.class)
                .run(context -> assertThat(context.getBean(Till.class).client().propose(new Add(1)))
                        .succeedsWithin(Duration.ofSeconds(4))
                        .isInstanceOf(Outcome.Dropped.class));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aDeadlineWithoutAUnitGetsAWarningWhoseAdviceWorks(CapturedOutput output) {
        client().withPropertyValues("quorate.client.deadline=30s")
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(output).doesNotContain("has no unit");
        client().withPropertyValues("quorate.client.deadline=30")
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(output).contains("quorate.client.deadline: 30 has no unit", "write 30ms, or 30s");
    }

    @Test
    void anEmptyDirectoryMeansNoTlsAndAListMayEndWithAComma() {
        withoutSettings()
                .withPropertyValues(
                        "quorate.client.addresses=" + address + " " + FreePorts.address() + ",",
                        "quorate.client.tls.directory=${NO_SUCH_VARIABLE:}")
                .run(context -> assertThat(context).hasSingleBean(Client.class));
    }

    @Test
    void aKubernetesServiceNamedQuorateClientLeavesAMemberAlone() {
        member().withInitializer(context ->
                        context.getEnvironment().getPropertySources().addFirst(variables(service("QUORATE_CLIENT"))))
                .run(context -> assertThat(context).hasSingleBean(Replica.class));
    }

    @Test
    void aClientIgnoresStrayVariablesButNotThoseOfAMember() {
        with(client(), variables("QUORATE_VERSION=1", "QUORATE_SECRET=hunter2"))
                .run(context -> assertThat(context).hasSingleBean(Client.class));
        with(client(), variables("QUORATE_TRANSPORT_TCP_TLS_DIRECTORY=/etc/tls"))
                .run(context -> assertThat(report(context.getStartupFailure())).contains("the settings of a member"));
    }

    @Test
    void aSourceThatCannotListItsNamesDecidesTheRole() {
        with(withoutSettings(), unlisted("quorate.client.addresses[0]=" + address))
                .run(context -> assertThat(context).hasSingleBean(Client.class).doesNotHaveBean(Replica.class));
        with(client(), unlisted("quorate.transport-tcp.tls.directory=/etc/tls"))
                .run(context -> assertThat(report(context.getStartupFailure())).contains("the settings of a member"));
    }

    private static ApplicationContextRunner with(ApplicationContextRunner application, PropertySource<?> source) {
        return application.withInitializer(
                context -> context.getEnvironment().getPropertySources().addFirst(source));
    }

    @Test
    void aClientOfTheApplicationReplacesOnlyThatOfTheStarter() {
        for (var application : List.of(withoutSettings(), client(), member())) {
            application
                    .withBean("own", Client.class, () -> Clients.to(address).open(Coordination.MACHINE))
                    .run(context -> {
                        boolean isMember = context.getEnvironment().containsProperty("quorate.node");
                        assertThat(context).hasSingleBean(Coordination.class).doesNotHaveBean("quorateClient");
                        assertThat(context.containsBean("quorateReplica")).isEqualTo(isMember);
                    });
        }
    }

    @Test
    void aClientIsNotInjectedForAnotherState() {
        for (var application : List.of(client(), client().withUserConfiguration(MachineWithPart.class))) {
            application
                    .withUserConfiguration(OfAnotherState.class)
                    .run(context -> assertThat(context).getFailure().hasMessageContaining("No qualifying bean"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            client.adresses=localhost:7421                  | quorate.client.adresses: unknown setting; did you mean 'client.addresses'?
            clients.addresses=localhost:7421                | quorate.clients.addresses: unknown setting; did you mean 'client.addresses'?
            client=localhost:7421                           | quorate.client: unknown setting
            client.tls=certs                                | client.tls.directory
            client.allow.worker=Add node=n1                 | a member admits clients with clients.allow
            client.addresses=localhost:7421 node=n1 cluster=a | Remove either quorate.client or the settings of a member: cluster, node
            client.deadline=1s                              | quorate.client.addresses: a client needs the address of a node
            client.addresses=localhost                      | quorate.client.addresses:
            client.addresses=${NODES}                       | set it as a property or an environment variable
            client.addresses=localhost:7421 client.deadline=2h   | quorate.client.deadline: this is 2h, but must be 10ms to 1h
            client.addresses=localhost:7421 client.deadline=soon | quorate.client.deadline: Invalid value
            client.addresses=localhost:7421 client.tls.directory=missing | the client cannot use its certificate
            """)
    void aMistakeStopsTheStart(String settings, String report) {
        withoutSettings()
                .withPropertyValues(("quorate." + settings.replace(" ", " quorate.")).split(" ", -1))
                .run(context -> assertThat(report(context.getStartupFailure())).contains(report));
    }
}
