package io.quorate.system.sim.members;

import static io.quorate.system.sim.members.HealthyChange.Circumstance.AFTER_PROTOCOL_SWITCH;
import static io.quorate.system.sim.members.HealthyChange.Circumstance.ASKED_AT_FOLLOWER;
import static io.quorate.system.sim.members.HealthyChange.Circumstance.BUSY;
import static io.quorate.system.sim.members.HealthyChange.Circumstance.DISTANT;
import static io.quorate.system.sim.members.HealthyChange.Circumstance.SECOND_CHANGE;
import static io.quorate.system.sim.members.HealthyChange.Request.AWAITED_LEARNER;
import static io.quorate.system.sim.members.HealthyChange.Request.MOVE_OF_ALL_VOTERS;
import static io.quorate.system.sim.members.HealthyChange.Request.REPLACEMENT;
import static io.quorate.system.sim.members.HealthyChange.Request.SAME_NAME;
import static io.quorate.system.sim.members.HealthyChange.Work.LOG_DOWNLOAD;
import static io.quorate.system.sim.members.HealthyChange.Work.NONE;
import static io.quorate.system.sim.members.HealthyChange.Work.SNAPSHOT_DOWNLOAD;
import static io.quorate.system.sim.members.HealthyChange.Work.SNAPSHOT_LOAD;

import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.members.HealthyChange.Case;
import io.quorate.system.sim.members.HealthyChange.Circumstance;
import io.quorate.system.sim.members.HealthyChange.Request;
import io.quorate.system.sim.members.HealthyChange.Work;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a {@link HealthyChange} in clusters that are old, large, busy or distant. */
@Tag("slow")
class HealthyChangeTest {
    /** Each download outlasts the timeout of a change, and a stop-sign precedes it. */
    private static final List<Case> LONG_DOWNLOADS = List.of(
            Case.of(REPLACEMENT, SNAPSHOT_DOWNLOAD, 35, SECOND_CHANGE),
            Case.of(SAME_NAME, LOG_DOWNLOAD, 35, ASKED_AT_FOLLOWER));

    /** Below the deep level, each of these cases runs under one mechanism. */
    private static final List<Case> MIXED = List.of(
            Case.of(MOVE_OF_ALL_VOTERS, NONE, 0, BUSY, DISTANT),
            Case.of(REPLACEMENT, SNAPSHOT_LOAD, 4, AFTER_PROTOCOL_SWITCH, BUSY, ASKED_AT_FOLLOWER),
            Case.of(AWAITED_LEARNER, SNAPSHOT_DOWNLOAD, 35, AFTER_PROTOCOL_SWITCH, DISTANT));

    private static final List<Case> OF_TEN_MINUTES = List.of(
            Case.of(REPLACEMENT, SNAPSHOT_DOWNLOAD, 600, SECOND_CHANGE, DISTANT),
            Case.of(AWAITED_LEARNER, LOG_DOWNLOAD, 600, AFTER_PROTOCOL_SWITCH),
            Case.of(SAME_NAME, SNAPSHOT_LOAD, 600, ASKED_AT_FOLLOWER));

    static Stream<Arguments> cases() {
        if (Level.isDeep()) {
            return underAllMechanisms(
                    Stream.of(LONG_DOWNLOADS, MIXED, OF_TEN_MINUTES).flatMap(List::stream));
        }
        return Stream.concat(
                underAllMechanisms(LONG_DOWNLOADS.stream()),
                Stream.of(Mechanism.values()).map(way -> Arguments.of(way, MIXED.get(way.ordinal()))));
    }

    private static Stream<Arguments> underAllMechanisms(Stream<Case> cases) {
        return cases.flatMap(one -> Stream.of(Mechanism.values()).map(way -> Arguments.of(way, one)));
    }

    static Stream<Arguments> seeds() {
        return LongStream.range(0, Level.seeds(1, 1, 10))
                .mapToObj(offset -> Long.getLong("quorate.seed", 1) + offset)
                .flatMap(seed -> Stream.of(Mechanism.values()).map(way -> Arguments.of(way, anyCase(seed), seed)));
    }

    private static Case anyCase(long seed) {
        Randomness random = Randomness.of(seed, "case");
        Work work = random.any(List.of(Work.values()));
        return Case.of(
                random.any(List.of(Request.values())),
                work,
                work == NONE ? 0 : (int) random.between(2, 35),
                Stream.of(Circumstance.values())
                        .filter(any -> random.chance(0.5))
                        .toArray(Circumstance[]::new));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aChangeAmongHealthyNodesIsDoneWithoutTrouble(Mechanism mechanism, Case plan) {
        HealthyChange.check(mechanism, plan, SimSetup.SEED_WITHOUT_SUBSCRIBERS);
    }

    @Tag("search")
    @ParameterizedTest
    @MethodSource("seeds")
    void aRandomChangeAmongHealthyNodesIsDoneWithoutTrouble(Mechanism mechanism, Case plan, long seed) {
        HealthyChange.check(mechanism, plan, seed);
    }

    /** A node that has just joined has no quorum for a moment. The seeds vary whether a report shows that. */
    @ParameterizedTest
    @EnumSource
    void aNodeThatHasJustJoinedIsNotBlamed(Mechanism mechanism) {
        for (long seed = 1; seed <= Level.seeds(2, 4, 40); seed++) {
            HealthyChange.check(mechanism, Case.of(REPLACEMENT, NONE, 0), seed);
        }
    }
}
