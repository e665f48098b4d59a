package io.quorate.transport.grpc;

import io.quorate.testkit.arch.HouseRules;
import org.junit.jupiter.api.Test;

final class GrpcArchitectureTest {
    @Test
    void keepsTheHouseRules() {
        HouseRules.module("io.quorate.transport.grpc");
    }
}
