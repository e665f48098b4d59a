package io.quorate.storage.memory;

import io.quorate.testkit.arch.HouseRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class MemoryArchitectureTest {
    @Test
    void keepsTheHouseRules() {
        HouseRules.module("io.quorate.storage.memory");
    }
}
