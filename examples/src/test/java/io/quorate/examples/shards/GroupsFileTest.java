package io.quorate.examples.shards;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the groups of docs/scaling.md from one file. */
@Tag("slow")
class GroupsFileTest {
    private static final int GROUPS = 2;
    private static final StateMachine<Sum> MACHINE = StateMachine.of(Sum::new).command(1, Add.class);

    private final List<Replica<Sum>> replicas = new ArrayList<>();

    static final class Sum {
        long value;
    }

    record Add(long amount) implements Command<Sum, Long> {
        @Override
        public Long apply(Sum sum, Context context) {
            return sum.value += amount;
        }
    }

    private void start(Path shopConf) {
        // @start region=start
        Config file = ConfigFactory.parseFile(shopConf.toFile());
        for (int group = 0; group < GROUPS; group++) {
            Config settings = file.resolveWith(ConfigFactory.parseMap(Map.of("GROUP", group)));
            replicas.add(Quorate.start(settings, MACHINE));
        }
        // @end region=start
    }

    @AfterEach
    void close() {
        replicas.forEach(Replica::close);
    }

    @Test
    void eachGroupHasItsOwnState(@TempDir Path directory) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/shop.conf"));
        for (int node = 1; node <= 3; node++) {
            text = text.replace("10.0.0." + node + ":7400", FreePorts.address());
        }
        for (String node : List.of("n1", "n2", "n3")) {
            String data = directory.resolve(node).toString().replace('\\', '/');
            String own = text.replace("node = n1", "node = " + node).replace("\"data/", "\"" + data + "/");
            start(Files.writeString(directory.resolve(node + ".conf"), own));
        }
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> replicas.stream().allMatch(one -> one.status().canServe()));

        assertThat(replicas.get(0).propose(new Add(1)).join().orThrow()).isEqualTo(1);
        assertThat(replicas.get(1).propose(new Add(20)).join().orThrow()).isEqualTo(20);
        assertThat(replicas.get(GROUPS).propose(new Add(1)).join().orThrow()).isEqualTo(2);
    }
}
