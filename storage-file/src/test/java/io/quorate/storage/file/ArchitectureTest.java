package io.quorate.storage.file;

import io.quorate.testkit.arch.HouseRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ArchitectureTest {
    @Test
    void keepsTheHouseRules() {
        HouseRules.module("io.quorate.storage.file");
    }
}
