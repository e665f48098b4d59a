package io.quorate.testkit.core;

import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.support.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Acts as the clients of followers: at random, they wait for commands, and their reads reach a leader after a delay. */
final class FollowerRequests {
    private static final int MAX_UNDER_WAY = 20;

    private final CoreDriver driver;
    private final Randomness random;
    private final List<Supplier<Admission>> underWay = new ArrayList<>();

    /** Begins above the numbers that a test uses for its own reads. */
    private long request = 1L << 40;

    FollowerRequests(CoreDriver driver, long seed) {
        this.driver = driver;
        random = Randomness.of(seed, "follower requests");
    }

    void step() {
        CoreNode follower = random.any(driver.nodes());
        for (CoreNode node : driver.nodes()) {
            if (follower.running() && leads(node, follower)) {
                ask(node, follower);
            }
        }
        int arriving = (int) random.below(MAX_UNDER_WAY);
        if (arriving < underWay.size()) {
            Admission answer = underWay.remove(arriving).get();
            driver.trace.add("the read is " + answer);
        }
    }

    /** A deposed leader that does not know it gets requests, too. */
    private static boolean leads(CoreNode node, CoreNode follower) {
        return node != follower
                && node.running()
                && node.core().status().role() == Role.LEADER
                && node.core().status().configuration().member(follower.id).isPresent();
    }

    private void ask(CoreNode leader, CoreNode follower) {
        if (random.chance(0.5)) {
            driver.step(leader, "awaitedBy " + follower.id, core -> core.awaitedBy(follower.id));
        } else if (random.chance(0.1)) {
            underWay.add(driver.beginRead(follower, leader.id, ++request));
        }
    }
}
