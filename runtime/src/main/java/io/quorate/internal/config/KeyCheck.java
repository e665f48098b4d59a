package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.quorate.spi.plugin.Plugin.Role;
import io.quorate.spi.support.Nearest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Compares the user's settings with the known ones. Finds unknown keys, and values with another type than their
 * default. Also checks the sections of modules that are not chosen. Drops {@link KubernetesVariables} and {@link
 * ForeignNames} silently. In a section with free names, such as {@code members}, null removes an entry or all of them.
 */
final class KeyCheck {
    private static final String MEMBERS = ReferenceSettings.ROOT + ".members";
    private static final String AUTOPILOT = ReferenceSettings.ROOT + ".autopilot";

    /** The number of wrong keys at which the check ends. */
    private static final int MAX_PROBLEMS = 100;

    private final ConfigObject known;
    private final Problems problems;
    private final List<String> wrong = new ArrayList<>();
    private final List<String> ignored = new ArrayList<>();

    private KeyCheck(ConfigObject known, Problems problems) {
        this.known = known;
        this.problems = problems;
    }

    /**
     * Checks the settings.
     *
     * @param given the user's configuration
     * @param reference all known settings
     * @param problems receives the problems
     * @return the user's configuration without the wrong settings, so that no problem is reported twice
     */
    static Config sound(Config given, ReferenceSettings reference, Problems problems) {
        KeyCheck check = new KeyCheck(reference.root(), problems);
        ConfigValue root = given.root().get(ReferenceSettings.ROOT);
        if (root != null) {
            check.value(List.of(ReferenceSettings.ROOT), root, check.known);
        } else if (!given.isEmpty()) {
            problems.add(ReferenceSettings.ROOT, missingRoot(given));
            problems.throwIfAny(List.of());
        }
        Config sound = given;
        for (String path : check.wrong) {
            sound = sound.withoutPath(path);
        }
        for (String path : check.ignored) {
            sound = sound.withoutPath(path);
        }
        return sound;
    }

    private static String missingRoot(Config given) {
        return given.root().keySet().stream()
                .filter(name -> Spellings.word(name).equals(ReferenceSettings.ROOT))
                .sorted()
                .findFirst()
                .map(name -> "there is no such section, but one named '" + name + "'; write quorate, in lower case")
                .orElse("there is no such section; put the settings into quorate { ... }, or begin each key with"
                        + " quorate, as in quorate.cluster = orders");
    }

    private void value(List<String> path, ConfigValue given, ConfigValue standard) {
        if (given instanceof ConfigObject section && standard instanceof ConfigObject settings) {
            section(path, section, settings);
            return;
        }
        String key = ConfigUtil.joinPath(path);
        if (isRemoved(given, standard)) {
            ignored.add(key);
            return;
        }
        if (KubernetesVariables.are(path, given)) {
            // The framework has dropped the value of the user, so the default could be wrong.
            refuse(
                    key,
                    "the environment variables of the Kubernetes Service " + String.join("-", path)
                            + " hide this setting; set enableServiceLinks: false for the pod, or rename the Service");
            return;
        }
        if (key.equals(MEMBERS) && given.valueType() != ConfigValueType.NULL) {
            refuse(
                    key,
                    HoconMessages.shown(key, given) + " is not a section with the name and the address of each member;"
                            + " write for instance members { n1 = \"10.0.0.1:7400\", n2 = \"10.0.0.2:7400\" }");
            return;
        }
        if (key.equals(AUTOPILOT) && given.valueType() != ConfigValueType.NULL) {
            refuse(
                    key,
                    HoconMessages.shown(key, given)
                            + " is a value, but this is a section; write autopilot.voters = 3 to"
                            + " turn it on, or leave it out");
            return;
        }
        ValueKind.of(standard).complaint(key, given, standard).ifPresent(text -> refuse(key, text));
    }

    private void section(List<String> path, ConfigObject given, ConfigObject settings) {
        for (String name : new TreeSet<>(given.keySet())) {
            List<String> inner = new ArrayList<>(path);
            inner.add(name);
            ConfigValue standard = settings.get(name);
            if (standard != null) {
                value(inner, given.get(name), standard);
            } else if (isRemoved(given.get(name), settings) || isForeign(inner, given.get(name))) {
                ignored.add(ConfigUtil.joinPath(inner));
            } else if (!settings.isEmpty()) {
                refuse(ConfigUtil.joinPath(inner), unknown(path, name, settings));
                if (given.get(name) instanceof ConfigObject unread) {
                    unread.keySet().forEach(key -> problems.misspelt(ConfigUtil.joinPath(inner) + "." + key));
                }
            }
        }
    }

    private boolean isForeign(List<String> path, ConfigValue given) {
        return KubernetesVariables.are(path, given)
                || (path.size() == 2 && new ForeignNames(known).includeCopy(path, given, System::getenv));
    }

    private static boolean isRemoved(ConfigValue given, ConfigValue section) {
        return given.valueType() == ConfigValueType.NULL && section instanceof ConfigObject names && names.isEmpty();
    }

    private void refuse(String key, String text) {
        problems.add(key, text);
        wrong.add(key);
        if (wrong.size() == MAX_PROBLEMS) {
            problems.throwIfAny(List.of());
        }
    }

    private String unknown(List<String> path, String name, ConfigObject settings) {
        Optional<String> artifact = path.size() == 1 ? KnownModules.artifactOfSection(name) : Optional.empty();
        if (artifact.isPresent()) {
            return "the module of this section is not on the class path; add " + artifact.get();
        }
        Optional<String> sibling = Nearest.to(Spellings.word(name), settings.keySet());
        sibling.ifPresent(meant -> problems.misspelt(ConfigUtil.joinPath(path) + "." + ConfigUtil.joinPath(meant)));
        Optional<String> elsewhere = sibling.isPresent() ? Optional.empty() : elsewhere(Spellings.word(name));
        elsewhere.ifPresent(meant -> problems.misspelt(ReferenceSettings.ROOT + "." + meant));
        return sibling.or(() -> elsewhere)
                .map(meant -> "unknown setting; did you mean '" + meant + "'?")
                .orElseGet(() -> path.size() == 1 && isOfModule(name)
                        ? "no reference.conf on the class path has this section; the module needs one that describes its settings"
                        : "unknown setting; there are: " + String.join(", ", new TreeSet<>(settings.keySet())));
    }

    private static boolean isOfModule(String section) {
        return Arrays.stream(Role.values()).anyMatch(role -> section.startsWith(role.key() + "-"));
    }

    /** Finds a setting with this name in another section. A directory is most likely that of the log. */
    private Optional<String> elsewhere(String name) {
        return paths("", known).stream()
                .filter(path -> path.endsWith("." + name))
                .min(Comparator.comparing(ReplicaSection.STATE::equals));
    }

    private static List<String> paths(String prefix, ConfigObject section) {
        List<String> paths = new ArrayList<>();
        for (String name : new TreeSet<>(section.keySet())) {
            String path = prefix + ConfigUtil.joinPath(name);
            paths.add(path);
            if (section.get(name) instanceof ConfigObject inner) {
                paths.addAll(paths(path + ".", inner));
            }
        }
        return paths;
    }
}
