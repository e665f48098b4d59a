package io.quorate.system.sim;

/** The level of the build, which decides how long a random search is. The profiles of Maven set it. */
public final class Level {
    private Level() {}

    /** Returns the number of seeds for a search. {@code -Dsimulator.seeds} replaces all three numbers. */
    public static int seeds(int quick, int verify, int deep) {
        String level = System.getProperty("tests.level", "verify");
        int usual = switch (level) {
            case "quick" -> quick;
            case "verify" -> verify;
            case "deep" -> deep;
            default ->
                throw new IllegalArgumentException("tests.level is '" + level + "', but must be quick, verify or deep");
        };
        return Integer.getInteger("simulator.seeds", usual);
    }
}
