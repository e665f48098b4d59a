package io.quorate.system.compatibility.programs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.QuorateLockProvider;
import io.quorate.examples.kv.KvStore;
import io.quorate.system.compatibility.programs.CommandRuns.Run;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;

/**
 * Uses every command of an operator on a small cluster with TLS, from its certificates to its recovery, and lists what
 * the commands and the monitoring answer. A new command that prints JSON needs a step here.
 */
final class OperatorTour implements AutoCloseable {
    private final Path directory;
    private final Map<String, String> addresses =
            Map.of("n1", FreePorts.address(), "n2", FreePorts.address(), "n3", FreePorts.address());
    private final List<Replica<KvStore>> replicas = new ArrayList<>();
    private final CommandRuns runs = new CommandRuns();
    private final Set<String> items = new TreeSet<>();

    private OperatorTour(Path directory) {
        this.directory = directory;
    }

    static Set<String> collect(Path directory) throws IOException {
        try (OperatorTour tour = new OperatorTour(directory)) {
            tour.prepare();
            tour.form();
            tour.change();
            tour.stop();
            tour.inspect();
            tour.recover();
            tour.locks();
            tour.items.addAll(tour.runs.items());
            return tour.items;
        }
    }

    private void prepare() throws IOException {
        for (JsonElement element : runs.once("modules").result().getAsJsonArray("modules")) {
            JsonObject plugin = element.getAsJsonObject();
            if (!plugin.get("from").getAsString().equals("test-classes")) {
                items.add("plugin " + plugin.get("role").getAsString() + " "
                        + plugin.get("name").getAsString());
            }
        }
        runs.once("modules (wrong option)", "--wrong");
        runs.once("certs", directory.resolve("certs"), "n1", "n2", "n3", "--admin=operator", "--cluster=tour");
        runs.once("config check", configuration("tour", "n1"));
        runs.once("config check (wrong file)", Files.writeString(directory.resolve("wrong.conf"), "quorate.node = A"));
    }

    private void form() throws IOException {
        admin("status (no node)", run -> true);
        start("n1");
        admin("status (first members missing)", run -> run.answered() && run.filled("first-members"));
        admin("members (first members missing)", run -> run.answered() && run.filled("first-members"));
        start("n2");
        admin("transfer", Run::succeeded, "n2");
        admin("check", Run::succeeded);
        admin("snapshot", Run::succeeded);
        admin("backup", Run::succeeded, directory.resolve("backup"), "--force");
        items.addAll(MonitoringItems.collect(replicas.get(0)));
    }

    private void change() throws IOException {
        start("n3");
        for (String view : List.of("status", "members")) {
            admin(view + " (node waits)", run -> run.succeeded() && run.filled("waiting") && run.filled("heard"));
        }
        admin("add-learner (dry run)", Run::succeeded, "n3", "--dry-run");
        admin("add-learner", Run::succeeded, "n3");
        Predicate<Run> joined = run -> run.filled("learners") && !run.filled("waiting");
        admin("members (with learner)", joined.and(run -> run.succeeded() && run.filled("heard")));
        admin("transfer (to learner)", Run::answered, "n3");
        admin("update-address", Run::succeeded, "n3", addresses.get("n3"));
        admin("remove-learner", Run::succeeded, "n3");
        admin("reconfigure", Run::succeeded, "--voters=n1,n2", "--learners=");
    }

    private void inspect() throws IOException {
        Path node = directory.resolve("tour-n1");
        runs.once("log inspect", node);
        runs.once("log verify", node);
        runs.once("log entries", node);
        runs.once("log entries (details)", node, "--since=2000-01-01T00:00:00Z", "--count=1");
        String trust = runs.find("log entries", node, "--details").result().getAsJsonArray("entries").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(entry -> entry.get("kind").getAsString().equals("trust"))
                .findFirst()
                .orElseThrow()
                .get("index")
                .getAsString();
        runs.once("log entries (trust)", node, "--details", "--from=" + trust, "--count=1");
        Path damaged = directory.resolve("tour-n2");
        try (Stream<Path> files = Files.walk(damaged)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, "damage");
            }
        }
        runs.once("log verify (damaged)", damaged);
    }

    private void recover() throws IOException {
        Path backup = directory.resolve("backup");
        runs.once("recover (dry run)", "--config", configuration("tour", "n1"), "--dry-run");
        runs.once("recover", "--config", configuration("tour", "n1"), "--yes", "--force");
        long index = runs.once("restore (inspect)", backup, "--inspect")
                .result()
                .get("index")
                .getAsLong();
        Path single = configuration("single", "n1");
        Files.writeString(single, Files.readString(single).replaceFirst(", n2 = \"[^\"]*\"", ""));
        runs.once(
                "restore (until)",
                backup,
                "--copy",
                "--log",
                configuration("tour", "n1"),
                "--until",
                index,
                "-c",
                single);
        runs.once("restore", backup, "--config", configuration("restored", "n1"));
        Path other = configuration("other", "n1");
        Files.writeString(
                other,
                "\nquorate { storage = mvstore, storage-mvstore.directory = ${quorate.storage-file.directory} }",
                StandardOpenOption.APPEND);
        runs.once("restore", backup, "--config", other);
        runs.once("log inspect (no inspector)", "--config", other);
        runs.once("log verify (no inspector)", "--config", other);
        runs.once("restore (damaged)", Files.writeString(backup, "damage"), "--inspect");
    }

    private void locks() {
        String address = FreePorts.address();
        runs.once("locks (wrong option)", "--connect", address, "--force");
        Config settings = ConfigFactory.parseMap(Map.of(
                "cluster",
                "locks",
                "node",
                "n1",
                "protocol",
                "raft",
                "members.n1",
                address,
                "storage-file.directory",
                directory.resolve("locks").toString(),
                "clients.allow.anonymous",
                List.of("coordination")));
        try (Coordination node = Coordination.start(settings.atKey("quorate"))) {
            long number = node.lock("a").request(Duration.ofSeconds(10)).join().number();
            runs.until("locks", Run::succeeded, "--connect", address);
            runs.until("locks (free)", Run::succeeded, "--connect", address, "--end=lock/b", "--number=1");
            runs.until(
                    "locks (other holder)",
                    Run::answered,
                    "--connect",
                    address,
                    "--end=lock/a",
                    "--number=" + (number + 1));
            new QuorateLockProvider(node)
                    .lock(new LockConfiguration(Instant.EPOCH, "task", Duration.ofHours(1), Duration.ZERO));
            Run listed = runs.until("locks", Run::succeeded, "--connect", address, "--prefix=shedlock/");
            JsonObject task = listed.result().getAsJsonArray("locks").get(0).getAsJsonObject();
            String which = "--number=" + task.get("number").getAsString();
            runs.until("locks (needs force)", Run::answered, "--connect", address, "--end=shedlock/task", which);
            runs.until("locks (forced)", Run::answered, "--connect", address, "--end=shedlock/task", which, "--force");
        }
    }

    private void admin(String title, Predicate<Run> reached, Object... arguments) {
        List<Object> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--connect", addresses.get("n1"), "--tls", directory.resolve("certs/operator")));
        all.add("--timeout=30");
        runs.until("admin " + title, reached, all.toArray());
    }

    private void start(String node) throws IOException {
        replicas.add(Quorate.start(configuration("tour", node), KvStore.MACHINE));
    }

    /** Writes the file of a node. The setting {@code admin.insecure} gives {@code config check} a warning to print. */
    private Path configuration(String cluster, String node) throws IOException {
        String text = String.format(
                Locale.ROOT,
                """
                quorate {
                  cluster = %s, node = %s, protocol = raft, %s
                  members { n1 = "%s", n2 = "%s" }
                  admin.insecure = true
                  storage-file.directory = \"""%s\"""
                  transport-tcp.tls.directory = \"""%s\"""
                }""",
                cluster,
                node,
                node.equals("n3") ? "address = \"" + addresses.get(node) + "\"" : "",
                addresses.get("n1"),
                addresses.get("n2"),
                directory.resolve(cluster + "-" + node),
                cluster.equals("tour") ? directory.resolve("certs").resolve(node) : "");
        return Files.writeString(directory.resolve(cluster + "-" + node + ".conf"), text);
    }

    private void stop() {
        replicas.forEach(Replica::close);
        replicas.clear();
    }

    @Override
    public void close() {
        stop();
    }
}
