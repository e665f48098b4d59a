package io.quorate.system.sim.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PodSecurityTest {
    @Test
    void theManifestHasTheFieldsThatTheLevelRestrictedRequires() {
        assertThat(Pods.manifest("(?s)\\n {6}securityContext:(.*?)\\n {6}\\w"))
                .contains("runAsNonRoot: true", "seccompProfile: { type: RuntimeDefault }");
        assertThat(Pods.manifest("\\n {10}securityContext:(.*)"))
                .contains("allowPrivilegeEscalation: false", "capabilities: { drop: [ALL] }");
    }
}
