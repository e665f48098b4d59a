package io.quorate.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LocalLogTest {
    private static final Configuration GENESIS =
            Configuration.genesis("toy", List.of(new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1")));

    @Test
    void aConfigurationLeavesTheLogWithItsEntry() {
        Configuration undecided = GENESIS.withMetadata(Map.of("colour", "blue")).at(5);
        ConfigurationHistory configurations =
                new ConfigurationHistory(0, GENESIS, new TreeMap<>(Map.of(5L, undecided)));
        LocalLog log = new LocalLog(new LogCache(5, 1_000), configurations, null);
        assertThat(configurations.at(5)).isEqualTo(undecided);

        log.truncate(5);

        assertThat(configurations.at(5)).isEqualTo(GENESIS);
    }
}
