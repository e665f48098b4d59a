package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the problems of one configuration, and finds the place of each key in it. */
final class Problems {
    /**
     * The length of the shortest secret that is removed from messages. Removing shorter texts would make the messages
     * unreadable.
     */
    private static final int SHORTEST_SECRET = 4;

    /** Matches the last word in the usual names of secrets. */
    static final String SECRET_WORD = "(password|secret|token|key)";

    private static final Pattern FIRST_PLACE = Pattern.compile("merge of ((.+?): (\\d{1,9}))");

    private final Config given;
    private final List<Found> found = new ArrayList<>();
    private final Set<String> misspelt = new HashSet<>();
    private final List<String> secrets;

    private record Found(Problem problem, Optional<ConfigOrigin> origin) {
        String file() {
            return origin.flatMap(ConfigurationText::fileOf).orElse("");
        }

        /** Returns the line. Places without a line come last. */
        int line() {
            return origin.map(ConfigOrigin::lineNumber).filter(line -> line > 0).orElse(Integer.MAX_VALUE);
        }
    }

    /**
     * Creates an empty collection.
     *
     * @param given the user's configuration without defaults, resolved
     */
    Problems(Config given) {
        this.given = given;
        this.secrets = given.entrySet().stream()
                .filter(entry -> isSecret(entry.getKey()))
                .map(entry -> String.valueOf(entry.getValue().unwrapped()))
                .filter(secret -> secret.length() >= SHORTEST_SECRET)
                .toList();
    }

    /**
     * True if the value of a key must not be shown.
     *
     * @param key a full or partial key
     * @return true for the usual names of secrets
     */
    static boolean isSecret(String key) {
        return key.matches("(?is).*" + SECRET_WORD + "\"?");
    }

    /**
     * Adds a problem.
     *
     * @param key the full key
     * @param text the problem and its solution
     */
    void add(String key, String text) {
        found.add(new Found(problem(key, text), origin(key)));
    }

    /**
     * Creates a problem with its place, without adding it.
     *
     * @param key the full key
     * @param text the problem and its solution
     * @return the problem without secrets
     */
    Problem problem(String key, String text) {
        // A value may have swallowed the next line, for instance after a backslash in a properties file.
        String shown = text.replaceAll("(?i)" + SECRET_WORD + "=[^']++", "$1=(not shown)");
        for (String secret : secrets) {
            shown = shown.replace(secret, "(not shown)");
        }
        // In a properties file, a line that lacks its separator is a key with an empty value.
        boolean isEmpty = given.hasPath(key) && given.getAnyRef(key).equals("");
        String shownKey = isEmpty ? key.replaceAll("(?is)(password|secret).+", "$1(not shown)") : key;
        return new Problem(shownKey, shown, origin(key).map(ConfigOrigin::description));
    }

    /**
     * Returns the place of a key. If the key is missing, returns the place of the innermost section that should contain
     * it.
     */
    private Optional<ConfigOrigin> origin(String key) {
        ConfigValue at = given.root();
        for (String element : ConfigUtil.splitPath(key)) {
            ConfigValue next = at instanceof ConfigObject section ? section.get(element) : null;
            if (next == null) {
                break;
            }
            at = next;
        }
        return given.isEmpty() && ConfigurationText.fileOf(at.origin()).isEmpty()
                ? Optional.empty()
                : Optional.of(withLine(key, withoutVariables(at.origin())));
    }

    /** Adds the line of a key in a properties file, whose parser counts no lines. The last assignment wins. */
    private static ConfigOrigin withLine(String key, ConfigOrigin origin) {
        if (origin.lineNumber() > 0) {
            return origin;
        }
        Pattern assignment =
                Pattern.compile("^\\s*+" + Pattern.quote(String.join(".", ConfigUtil.splitPath(key))) + "(?![^\\s=:])");
        return origin.withLineNumber(ConfigurationText.of(origin)
                .map(text -> text.linesWith(assignment).max().orElse(-1))
                .orElse(-1));
    }

    /**
     * Returns the line of a value that contains environment variables. The library keeps it only in a description such as
     * {@code merge of n1.conf: 8,env variables,n1.conf: 8}. Other origins stay as they are.
     */
    private static ConfigOrigin withoutVariables(ConfigOrigin origin) {
        String places = origin.description().replace("env variables,", "").replace(",env variables", "");
        Matcher first = FIRST_PLACE.matcher(places);
        boolean isOneLine = !places.equals(origin.description())
                && first.lookingAt()
                && places.substring(first.end())
                        .replace("," + first.group(1), "")
                        .isEmpty();
        return isOneLine
                ? ConfigOriginFactory.newSimple(first.group(2)).withLineNumber(Integer.parseInt(first.group(3)))
                : origin;
    }

    /**
     * Records that the user probably misspelt this key. Then it is not reported as missing.
     *
     * @param key the full key
     */
    void misspelt(String key) {
        misspelt.add(key);
    }

    /**
     * True if a problem of this key, or of a key in its section, is already known.
     *
     * @param key the full key
     * @return true if a problem was added for it, or if it was misspelt
     */
    boolean has(String key) {
        return Stream.concat(misspelt.stream(), found.stream().map(one -> one.problem.key()))
                .anyMatch(known -> (known + ".").startsWith(key + "."));
    }

    /**
     * True if the user's configuration contains the key.
     *
     * @param key the full key
     * @return false if there is only a default
     */
    boolean isGiven(String key) {
        return given.hasPathOrNull(key);
    }

    /** True if the user has set a key, or one in its section. {@code ConfigFactory.load()} also passes all defaults. */
    boolean isSetByUser(String key) {
        return given.withOnlyPath(key).entrySet().stream()
                .anyMatch(entry ->
                        !"reference.conf".equals(entry.getValue().origin().resource()));
    }

    /**
     * Throws all collected problems, if there are any.
     *
     * @param leftOut the modules that cannot be used, with the reasons
     * @throws ConfigurationException if there are problems
     */
    void throwIfAny(List<String> leftOut) {
        if (!found.isEmpty()) {
            List<Problem> ordered = found.stream()
                    .sorted(Comparator.comparing(Found::file).thenComparing(Found::line))
                    .map(Found::problem)
                    .distinct()
                    .toList();
            throw new ConfigurationException(ordered, leftOut);
        }
    }
}
