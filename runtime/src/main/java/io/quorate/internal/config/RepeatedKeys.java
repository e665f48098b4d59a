package io.quorate.internal.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.parser.ConfigDocument;
import com.typesafe.config.parser.ConfigDocumentFactory;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds a key that a file contains twice. The last value wins, which hides a common mistake: a line of
 * {@code members} is copied, and its name is not changed.
 */
final class RepeatedKeys {
    /** Matches comments and quoted texts whole, so that nothing within them looks like a key. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?:#|//)[^\\n]*+|\"\"\"(?s:.*?)\"{3,}+|(\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\w-]++)(\\s*+[=:](\\s*+\\$\\{\\?)?)?");

    private static final int WORD = 1;
    private static final int ASSIGNMENT = 2;
    private static final int OVERRIDE = 3;

    private RepeatedKeys() {}

    /**
     * True if a key is repeated in its file.
     *
     * @param key the full key
     * @param origin the place of its value
     * @return true if the file contains the key more than once. The usual override by an environment variable does not
     *     count
     */
    static boolean inItsFile(String key, ConfigOrigin origin) {
        ConfigSyntax syntax = FileParser.syntax(ConfigurationText.fileOf(origin).orElse(""));
        ConfigParseOptions options = ConfigParseOptions.defaults().setSyntax(syntax);
        try {
            Optional<ConfigurationText> file = ConfigurationText.of(origin);
            if (file.isEmpty()) {
                return false;
            }
            return syntax == ConfigSyntax.PROPERTIES
                    ? isTwiceInProperties(key, file.get().text())
                    : isTwice(key, ConfigDocumentFactory.parseString(file.get().text(), options));
        } catch (ConfigException | IOException e) {
            return false;
        }
    }

    private static boolean isTwiceInProperties(String key, String text) throws IOException {
        List<Object> keys = new ArrayList<>();
        new Properties() {
            private static final long serialVersionUID = 1;

            @Override
            public synchronized Object put(Object name, Object value) {
                keys.add(name);
                return super.put(name, value);
            }
        }.load(new StringReader(text));
        return Collections.frequency(keys, String.join(".", ConfigUtil.splitPath(key))) > 1;
    }

    /**
     * Replaces the value of the key. This removes all repetitions, so a smaller number of keys shows that there were
     * some.
     */
    private static boolean isTwice(String key, ConfigDocument document) {
        List<String> path = ConfigUtil.splitPath(key);
        String name = path.get(path.size() - 1);
        List<MatchResult> assignments = assignments(name, document);
        boolean overridden = assignments.stream().anyMatch(found -> found.group(OVERRIDE) != null);
        return !overridden
                && assignments.size()
                        > assignments(name, document.withValueText(key, "null")).size();
    }

    private static List<MatchResult> assignments(String name, ConfigDocument document) {
        return TOKEN.matcher(document.render())
                .results()
                .filter(token -> token.group(ASSIGNMENT) != null)
                .filter(token ->
                        token.group(WORD).equals(name) || token.group(WORD).equals('"' + name + '"'))
                .toList();
    }
}
