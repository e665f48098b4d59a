package io.quorate.spring;

import static java.util.stream.Collectors.toCollection;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.internal.config.ForeignNames;
import io.quorate.internal.config.ReferenceSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.StringUtils;

/**
 * Turns the properties {@code quorate.*} into a configuration in which each value knows its file and line, or its
 * environment variable. The runtime checks it like any other. Spring's binder cannot do this: for a map, it knows neither
 * the names with dashes nor the lists, and it drops the origins.
 */
final class EnvironmentSettings {
    private static final String ROOT = "quorate";
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of(ROOT);
    private static final ConfigObject EMPTY = ConfigValueFactory.fromMap(Map.of());

    /** The settings of members and clients. Loaded once, because each condition reads the properties again. */
    private static volatile ConfigObject ofBothRoles;

    private final Environment environment;
    private final ConfigObject known;
    private final List<Problem> problems = new ArrayList<>();

    private EnvironmentSettings(Environment environment, ConfigObject known) {
        this.environment = environment;
        this.known = known;
    }

    /**
     * Reads the settings of the modules that a class loader finds.
     *
     * @throws ConfigurationException if a placeholder has no value, or if the members are a list
     */
    static Config read(Environment environment, ClassLoader loader) {
        return read(environment, ReferenceSettings.load(List.of(loader)).root());
    }

    static Config read(Environment environment, ConfigObject known) {
        EnvironmentSettings reader = new EnvironmentSettings(environment, known);
        ConfigValue settings = reader.resolved(List.of(ROOT), reader.merged(), known);
        reader.refuseListOfMembers(settings);
        if (!reader.problems.isEmpty()) {
            throw new ConfigurationException(reader.problems);
        }
        return settings.withOrigin(ConfigOriginFactory.newSimple("the properties of the application"))
                .atKey(ROOT);
    }

    /** Returns the settings below {@code quorate} as they are written, with their placeholders. */
    static ConfigObject unchecked(Environment environment, ConfigObject known) {
        return new EnvironmentSettings(environment, known).merged();
    }

    /** Spring numbers the items of a list. Numbers are valid names, but then the node would have one, too. */
    private void refuseListOfMembers(ConfigValue settings) {
        ConfigValue node = standard(settings, "node");
        if (standard(settings, "members") instanceof ConfigObject members
                && !members.isEmpty()
                && members.keySet().stream().allMatch(name -> name.matches("\\d+(\\..*)?"))
                && members.keySet().stream().anyMatch(name -> name.matches("0(\\..*)?"))
                && node != null
                && !node.unwrapped().toString().matches("\\d+")) {
            problems.add(new Problem(
                    ROOT + ".members",
                    "this is a list, but each member needs a name; write lines such as n1: 10.0.0.1:7400, without a dash",
                    Optional.of(members.origin().description())));
        }
    }

    /** Merges the sources. As in Spring Boot, sections are merged, and a list replaces another one as a whole. */
    private ConfigObject merged() {
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        ConfigurationPropertySources.get(environment).forEach(sources::add);
        Collections.reverse(sources);
        ConfigObject merged = EMPTY;
        for (ConfigurationPropertySource source : sources) {
            merged = (ConfigObject) withLists(settings(source, merged), known).withFallback(merged);
        }
        return merged;
    }

    private ConfigObject settings(ConfigurationPropertySource source, ConfigObject earlier) {
        boolean variables = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
        // A variable cannot spell a member such as node-1, so it also matches the names of the earlier sources.
        ConfigObject names = variables ? known.withFallback(earlier) : known;
        ConfigObject settings = EMPTY;
        for (ConfigurationProperty property : properties(source, earlier)) {
            List<String> words = words(property);
            List<String> path = SettingNames.path(words.subList(1, words.size()), names, variables ? "-" : ".");
            settings = settings.withFallback(value(property).atPath(ConfigUtil.joinPath(path)));
        }
        return settings;
    }

    /** Returns the properties of a source that are meant as settings, for either role. */
    private List<ConfigurationProperty> properties(ConfigurationPropertySource source, ConfigObject earlier) {
        ConfigObject all = known.withFallback(ofBothRoles());
        if (!(source instanceof IterableConfigurationPropertySource listed)) {
            return UnlistedSource.properties(source, ROOT, all.withFallback(earlier));
        }
        List<ConfigurationProperty> properties = listed.stream()
                .filter(PREFIX::isAncestorOf)
                .map(source::getConfigurationProperty)
                .filter(Objects::nonNull)
                .collect(toCollection(ArrayList::new));
        if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource) {
            ForeignNames foreign = new ForeignNames(all);
            properties.removeIf(property -> foreign.includeVariable(words(property), value(property)));
        } else if (source.getUnderlyingSource() instanceof PropertySource<?> named
                && named.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
            ForeignNames foreign = new ForeignNames(all);
            properties.removeIf(property -> foreign.include(words(property)));
        }
        return properties;
    }

    private static ConfigObject ofBothRoles() {
        if (ofBothRoles == null) {
            ofBothRoles = ReferenceSettings.load(List.of(EnvironmentSettings.class.getClassLoader()))
                    .root()
                    .withFallback(ClientSettings.DEFAULTS);
        }
        return ofBothRoles;
    }

    private static List<String> words(ConfigurationProperty property) {
        ConfigurationPropertyName name = property.getName();
        return IntStream.range(0, name.getNumberOfElements())
                .mapToObj(index -> name.getElement(index, Form.ORIGINAL))
                .toList();
    }

    private static ConfigValue value(ConfigurationProperty property) {
        Object value = property.getValue();
        String origin = Objects.toString(property.getOrigin(), "the property " + property.getName());
        return ConfigValueFactory.fromAnyRef(
                value instanceof Boolean || value instanceof Number ? value : value.toString(), origin);
    }

    /** Turns each section with the keys 0, 1, ... into a list, unless the setting is a section, as the members are. */
    private static ConfigValue withLists(ConfigValue value, ConfigValue standard) {
        if (!(value instanceof ConfigObject section) || section.isEmpty()) {
            return value;
        }
        Map<String, ConfigValue> inner = new TreeMap<>();
        section.forEach((name, item) -> inner.put(name, withLists(item, standard(standard, name))));
        List<ConfigValue> items = IntStream.range(0, inner.size())
                .mapToObj(index -> inner.get(Integer.toString(index)))
                .toList();
        return standard instanceof ConfigObject || items.stream().anyMatch(Objects::isNull)
                ? ConfigValueFactory.fromMap(inner)
                : ConfigValueFactory.fromIterable(items).withOrigin(items.get(0).origin());
    }

    /** Replaces placeholders, and splits a text where a list is expected. A section gets the origin of a value in it. */
    private ConfigValue resolved(List<String> path, ConfigValue value, ConfigValue standard) {
        if (value instanceof ConfigObject section && !section.isEmpty()) {
            TreeMap<String, ConfigValue> inner = new TreeMap<>();
            section.forEach((name, item) -> {
                List<String> longer = new ArrayList<>(path);
                longer.add(name);
                inner.put(name, resolved(longer, item, standard(standard, name)));
            });
            return ConfigValueFactory.fromMap(inner)
                    .withOrigin(inner.firstEntry().getValue().origin());
        }
        Object plain = value.unwrapped();
        if (value instanceof ConfigList list) {
            plain = list.stream().map(item -> resolved(path, item, EMPTY)).toList();
        } else if (plain instanceof String text) {
            plain = withoutPlaceholders(path, text, value);
        }
        if (standard instanceof ConfigList && !(plain instanceof List)) {
            plain = List.of(StringUtils.tokenizeToStringArray(plain.toString(), ","));
        }
        return ConfigValueFactory.fromAnyRef(plain, value.origin().description());
    }

    /** Spring's binder would keep an unresolved placeholder, and the node would use a directory with that name. */
    private String withoutPlaceholders(List<String> path, String text, ConfigValue value) {
        try {
            return environment.resolveRequiredPlaceholders(text);
        } catch (IllegalArgumentException e) {
            // The message goes on with the whole value, which may be secret.
            String cause = e.getMessage().replaceFirst("(?s) in value .*", "");
            problems.add(new Problem(
                    ConfigUtil.joinPath(path),
                    cause + "; set it as a property or an environment variable",
                    Optional.of(value.origin().description())));
            return text;
        }
    }

    /** Returns the default of a setting in a section; null if it is unknown. */
    private static ConfigValue standard(ConfigValue section, String name) {
        return section instanceof ConfigObject settings ? settings.get(name) : null;
    }
}
