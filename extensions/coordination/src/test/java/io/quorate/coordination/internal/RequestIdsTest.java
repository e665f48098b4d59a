package io.quorate.coordination.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The identities stay in logs and snapshots, so their layout never changes. */
class RequestIdsTest {
    private static String holder(UUID request) {
        return new HeldLock("lock/a", false, request, 1, 1, 0).holder();
    }

    @Test
    void anIdentityNamesItsProcess() {
        UUID request = new RequestIds(0xC0A8_01FE, 4_194_303, -2, 4).next();

        assertThat(request).hasToString("c0a801fe-ffff-fffe-7fff-ff0000000005");
        assertThat(holder(request)).isEqualTo("process 4194303 on 192.168.1.254");
    }

    @Test
    void neitherALargeProcessIdNorTheCounterChangesOtherBits() {
        UUID request = new RequestIds(0x0A00_0001, 4_194_305, 1, (1L << 40) - 1).next();

        assertThat(holder(request)).isEqualTo("unknown on 10.0.0.1");
        assertThat(RequestIds.renewsOften(request)).isTrue();
    }

    @Test
    void identitiesOfReleasedClientsAndOfShedLockNameNobody() {
        assertThat(holder(new UUID(-1, 17))).isEqualTo("unknown");
        assertThat(holder(new UUID(-1, -1))).isEqualTo("unknown");
    }
}
