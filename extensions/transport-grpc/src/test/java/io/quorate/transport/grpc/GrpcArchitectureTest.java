package io.quorate.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.arch.HouseRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class GrpcArchitectureTest {
    @Test
    void keepsTheHouseRules() {
        HouseRules.module("io.quorate.transport.grpc");
    }

    @Test
    void bothVariantsOfNettyHaveTheSameCode() throws IOException {
        assertThat(body("UnshadedNetty")).isEqualTo(body("ShadedNetty"));
    }

    private static String body(String type) throws IOException {
        String source = Files.readString(Path.of("src/main/java/io/quorate/transport/grpc", type + ".java"));
        return source.substring(source.indexOf(" extends "));
    }
}
