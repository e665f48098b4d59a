package io.quorate.internal.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes the environment variables that Kubernetes sets in each pod for a Service named {@code quorate} or {@code
 * quorate-something}. A framework such as Spring Boot turns {@code QUORATE_SERVICE_HOST} into the setting {@code
 * quorate.service.host}. Both the name and the value must fit, so that {@code quorate.port = 7400} remains a mistake.
 */
public final class KubernetesVariables {
    private static final String PROTOCOL = "(tcp|udp|sctp)";
    private static final String IP = "[0-9a-f]*+[.:][0-9a-f.:]++";
    private static final String URL = PROTOCOL + "://\\S++";

    /** The names have no dashes, so they never lie in the section of a plugin. */
    private static final Pattern VARIABLE = Pattern.compile("quorate\\.([a-z0-9.]*\\.)?("
            + String.join(
                    "|",
                    "service\\.host=" + IP,
                    "service\\.port(\\.[a-z0-9.]++)?=\\d++",
                    "port=" + URL,
                    "port\\.\\d++\\." + PROTOCOL + "(=" + URL + "|\\.proto=" + PROTOCOL + "|\\.port=\\d++|\\.addr=" + IP
                            + ")")
            + ")");

    private KubernetesVariables() {}

    /**
     * Tells whether a value is such a variable, or a section that contains nothing else.
     *
     * @param path the parts of the key, beginning with {@code quorate}
     */
    public static boolean are(List<String> path, ConfigValue value) {
        return are(String.join(".", path), value);
    }

    private static boolean are(String key, ConfigValue value) {
        if (value instanceof ConfigObject section) {
            return !section.isEmpty()
                    && section.keySet().stream().allMatch(name -> are(key + "." + name, section.get(name)));
        }
        return VARIABLE.matcher(key + "=" + value.unwrapped()).matches();
    }
}
