package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.quorate.api.Problem;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds values that are valid, but probably do not mean what their author wanted. They keep their meaning. */
final class DoubtfulValues {
    private static final String PREFIX = ReferenceSettings.ROOT + ".";
    private static final Pattern NUMBER = Pattern.compile("[0-9.]++(?<=[0-9])");
    private static final Pattern ZERO = Pattern.compile("[0.]++");
    private static final Pattern GROUPED = Pattern.compile("[1-9][0-9]{0,2}\\.[0-9]{3}\\h*+\\p{L}++");
    private static final Pattern LINE_END = Pattern.compile("\\h#|[;,]$");

    /** An unquoted path with two slashes in it, which begin a comment in HOCON. A space after them shows a real comment. */
    private static final Pattern CUT_PATH =
            Pattern.compile("directory\"?\\h*+[=:]\\h*+[^\\s\"#,]{0,4096}?[^\\s\"#,}]/{2,}+\\S");

    private final Config defaults;
    private final Problems problems;
    private final List<Problem> found = new ArrayList<>();

    private DoubtfulValues(Config defaults, Problems problems) {
        this.defaults = defaults;
        this.problems = problems;
    }

    /**
     * Checks the values.
     *
     * @param given the user's configuration in its original spelling
     * @param sound its settings that are not wrong
     * @param problems receives a doubtful directory that contains no log yet
     * @return the warnings
     */
    static List<Problem> of(Config given, Config sound, ReferenceSettings reference, Problems problems) {
        DoubtfulValues check = new DoubtfulValues(reference.defaults(), problems);
        Map<String, ConfigValue> values = new TreeMap<>();
        sound.entrySet().forEach(entry -> values.put(entry.getKey(), given.getValue(entry.getKey())));
        values.forEach(check::value);
        given.root().keySet().stream()
                .filter(name -> !name.equals(ReferenceSettings.ROOT)
                        && Spellings.word(name).equals(ReferenceSettings.ROOT))
                .sorted()
                .forEach(name -> check.warn(
                        ConfigUtil.joinPath(name), "these settings are ignored; write quorate, in lower case"));
        return check.found;
    }

    private void value(String key, ConfigValue value) {
        String text = String.valueOf(value.unwrapped());
        if (defaults.hasPath(key)) {
            number(key, text.strip(), defaults.getValue(key));
        }
        if (key.startsWith(PREFIX) && key.endsWith(".directory")) {
            directory(key, text, value.origin());
        } else if (text.contains("\ufffd")) {
            warn(key, "this contains bytes that are not UTF-8, and each is read as U+FFFD; use UTF-8 for new clusters");
        } else if (key.equals(PREFIX + "cluster")
                && (!Spellings.bare(text).equals(text) || LINE_END.matcher(text).find())) {
            warn(
                    key,
                    "the name of the cluster is <" + text + ">, with all quotes, spaces and signs. It must be the same"
                            + " on all nodes; correct it only before the first start");
        }
    }

    private void number(String key, String text, ConfigValue standard) {
        ValueKind kind = ValueKind.of(standard);
        if (kind == ValueKind.DURATION
                && NUMBER.matcher(text).matches()
                && !ZERO.matcher(text).matches()
                && !NUMBER.matcher(String.valueOf(standard.unwrapped())).matches()) {
            warn(key, text + " has no unit, so it means milliseconds; write " + text + "ms, or " + text + "s");
        } else if ((kind == ValueKind.DURATION || kind == ValueKind.BYTES)
                && GROUPED.matcher(text).matches()) {
            warn(key, "the point in " + text + " is a decimal point; write thousands without a separator");
        }
    }

    private void directory(String key, String name, ConfigOrigin origin) {
        boolean cut = !name.contains("//")
                && ConfigurationText.of(origin)
                        .map(text -> text.line(origin.lineNumber()))
                        .filter(line -> line.contains(name + "//"))
                        .filter(CUT_PATH.asPredicate())
                        .isPresent();
        if (!cut) {
            return;
        }
        String cause = "// begins a comment, so the directory is " + name;
        File[] files = new File(name).listFiles(File::isFile);
        if (files != null && files.length > 0) {
            warn(key, cause + ". It is used, because it contains files; remove the comment, or put a space before it");
        } else {
            problems.add(key, cause + "; put the path in double quotes, or a space before the comment");
        }
    }

    private void warn(String key, String text) {
        found.add(problems.problem(key, text));
    }
}
