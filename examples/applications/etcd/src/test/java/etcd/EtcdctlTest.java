package etcd;

import static etcd.Requests.get;
import static etcd.Requests.put;
import static etcd.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the README with the real {@code etcdctl}. */
@Tag("programs")
class EtcdctlTest {
    @AutoClose
    private final Programs programs = new Programs();

    @Test
    void theUsualCommandsWorkOnTheNodesOfTheScript() {
        programs.start("nodes", "exec \"$EXAMPLE/run\"");
        programs.awaitOutput("nodes", "put greeting hello");
        String advice = programs.output("nodes")
                .lines()
                .filter(line -> line.contains("etcdctl"))
                .findFirst()
                .orElseThrow();

        assertThat(programs.run("unset ETCDCTL_ENDPOINTS; " + advice)).isEqualTo("OK");
        programs.start("watch", "exec etcdctl watch --rev 1 greeting");
        assertThat(programs.run("etcdctl get --prefix gr")).isEqualTo("greeting\nhello");
        assertThat(programs.run("printf 'value(\"greeting\") = \"hello\"\\n\\nput greeting hi\\n\\n\\n' | etcdctl txn"))
                .startsWith("SUCCESS");
        assertThat(programs.run("etcdctl del greeting")).isEqualTo("1");
        programs.awaitOutput("watch", "PUT\ngreeting\nhello\nPUT\ngreeting\nhi\nDELETE");
        useALease();
        electAndLock();
        assertThat(programs.run("etcdctl member list")).contains("n3", "http://127.0.0.1:23793");
        assertThat(programs.run("etcdctl endpoint status")).containsOnlyOnce("true");
        assertThat(programs.run("! etcdctl auth enable")).contains("Unimplemented", "no authentication");
        assertThat(programs.run("! etcdctl member remove 1")).contains("Unimplemented", "quorate admin reconfigure");
        assertThat(programs.run("! ETCDCTL_ENDPOINTS=127.0.0.1:23791 etcdctl snapshot save file"))
                .contains("Unimplemented", "quorate admin backup");
        programs.stop("nodes");
    }

    private void useALease() {
        String lease = programs.run("etcdctl lease grant 600").split(" ")[1];
        programs.run("etcdctl put leased x --lease " + lease);
        assertThat(programs.run("etcdctl lease list")).contains(lease);
        assertThat(programs.run("etcdctl lease keep-alive --once " + lease)).contains("TTL(600)");
        assertThat(programs.run("etcdctl lease timetolive --keys " + lease)).contains("[leased]");
        programs.run("etcdctl lease revoke " + lease);
        assertThat(programs.run("etcdctl get leased")).isEmpty();
    }

    private void electAndLock() {
        programs.start("first", "exec etcdctl elect boss anna");
        programs.awaitOutput("first", "anna");
        programs.start("second", "exec etcdctl elect boss bob");
        await().atMost(Connection.TIMEOUT)
                .until(() -> programs.run("etcdctl get --prefix boss").contains("bob"));
        assertThat(programs.output("second")).isEmpty();
        programs.stop("first");
        programs.awaitOutput("second", "bob");

        programs.start("holder", "exec etcdctl lock --ttl 3 job");
        programs.awaitOutput("holder", "job/");
        programs.kill("holder");
        assertThat(programs.run("etcdctl lock job echo locked")).isEqualTo("locked");
    }

    @Test
    void watchesEndWithoutAQuorumAndTheRevisionLeapsAfterEachRecoveryOrRestore() {
        programs.startNodes(1, 2, 3);
        try (Connection client = new Connection(Programs.EXAMPLE_PORTS + 1)) {
            long revision = client.kv.put(put("a", "x").build()).getHeader().getRevision();
            Connection.Watcher watcher = client.open(watch("a"));
            programs.kill("n2");
            programs.kill("n3");
            assertThat(watcher.end)
                    .succeedsWithin(Connection.TIMEOUT)
                    .asString()
                    .contains("cannot serve");

            for (int recoveries = 0; recoveries < 2; recoveries++) { // The first one needs no setting.
                programs.stop("n1");
                programs.run("N=1 quorate recover --config \"$EXAMPLE/node.conf\" --yes");
                revision = assertLeapWith("etcd.recoveries = " + recoveries, client, revision);
            }

            programs.run("quorate admin --connect 127.0.0.1:23801 backup etcd.backup");
            programs.stop("n1");
            String restored =
                    "quorate { cluster = restored, storage-file.directory = restored, members = null, members.n1 = \"127.0.0.1:23801\" }";
            configure(restored);
            programs.run("N=1 quorate restore etcd.backup --config edited.conf");
            assertLeapWith(restored, client, revision);
        }
    }

    private void configure(String settings) {
        Programs.unchecked(() -> Files.writeString(
                programs.directory.resolve("edited.conf"), Files.readString(Path.of("node.conf")) + settings));
    }

    /** Starts the only node, and returns its revision. */
    private long assertLeapWith(String settings, Connection client, long before) {
        configure(settings);
        programs.start("n1", "N=1 exec java -Xmx1g -cp \"$EXAMPLE/target/app/*\" etcd.Node edited.conf");

        assertThat(client.awaitService().revision()).isGreaterThan(before + 1_000_000);
        assertThat(client.open(watch("a").setStartRevision(before + 1)).next().getCanceled())
                .isTrue();
        assertThat(client.kv.range(get("a").build()).getCount()).isEqualTo(1);
        return client.revision();
    }
}
