package io.quorate.system.sim;

import java.util.List;

/** The level of the build, which decides how long a search is. The profiles of Maven set it. */
public final class Level {
    private Level() {}

    /**
     * Returns the number of seeds for a search. The levels quick and verify run {@code few}. {@code -Dsimulator.seeds}
     * replaces all three numbers.
     */
    public static int seeds(int few, int gate, int deep) {
        return Integer.getInteger("simulator.seeds", choose(few, gate, deep));
    }

    /** Returns the protocols for a test with real processes: both at the deep level, and otherwise the given one. */
    public static List<String> protocols(String usual) {
        return choose(List.of(usual), List.of(usual), List.of("omnipaxos", "raft"));
    }

    public static boolean isDeep() {
        return choose(false, false, true);
    }

    private static <T> T choose(T few, T gate, T deep) {
        String level = System.getProperty("tests.level", "gate");
        return switch (level) {
            case "quick", "verify" -> few;
            case "gate" -> gate;
            case "deep" -> deep;
            default ->
                throw new IllegalArgumentException(
                        "tests.level is '" + level + "', but must be quick, verify, gate or deep");
        };
    }
}
