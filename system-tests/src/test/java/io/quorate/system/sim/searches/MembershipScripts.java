package io.quorate.system.sim.searches;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Runs many {@linkplain MembershipScript scripts} with one thread for each processor. Each script is deterministic.
 */
public final class MembershipScripts {
    private final LongFunction<SimSetup> setups;
    private final ProtocolFactory[] others;

    /**
     * Prepares scripts without running them.
     *
     * @param setups returns the setup of a seed; used by several threads
     * @param others protocols for later epochs; used by several threads
     */
    public MembershipScripts(LongFunction<SimSetup> setups, ProtocolFactory... others) {
        this.setups = setups;
        this.others = others.clone();
    }

    /**
     * Runs consecutive seeds, and stops after the first failure.
     *
     * @param from the first seed
     * @param count the number of seeds
     * @return the number of changes for each kind of result, and the number of seeds as {@code scripts}
     * @throws SimFailure of the lowest seed that failed, with its last events
     */
    public Map<String, Integer> run(long from, int count) {
        Map<String, Integer> ends = new TreeMap<>(Map.of("scripts", count));
        Seeds.results(setups, from, count, setup -> new MembershipScript(setup, others).run())
                .forEach(seed -> seed.forEach((end, changes) -> ends.merge(end, changes, Integer::sum)));
        return ends;
    }

    /**
     * Returns the first failure. Tests use it to show that a defect is found.
     *
     * @param from the first seed
     * @param count the maximum number of seeds
     * @return the failure of a seed; empty if none fails
     */
    public Optional<SimFailure> firstFailure(long from, int count) {
        return RandomScenario.failure(() -> run(from, count));
    }
}
