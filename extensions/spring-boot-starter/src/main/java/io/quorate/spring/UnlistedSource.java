package io.quorate.spring;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;

/** Finds the settings in a property source that cannot list its names, such as a secret store, by asking for each one. */
final class UnlistedSource {
    private final ConfigurationPropertySource source;
    private final List<ConfigurationProperty> found = new ArrayList<>();

    private UnlistedSource(ConfigurationPropertySource source) {
        this.source = source;
    }

    /** Returns the source's properties for the known settings below a prefix. */
    static List<ConfigurationProperty> properties(
            ConfigurationPropertySource source, String prefix, ConfigObject known) {
        UnlistedSource search = new UnlistedSource(source);
        search.askForAll(prefix, known);
        return search.found;
    }

    private void askForAll(String name, ConfigValue standard) {
        if (standard instanceof ConfigObject section) {
            section.forEach((key, inner) -> askForAll(name + "." + key, inner));
        } else if (!ask(name) && (standard instanceof ConfigList || standard.unwrapped() == null)) {
            int index = 0;
            while (ask(name + "[" + index + "]")) {
                index++;
            }
        }
    }

    private boolean ask(String name) {
        ConfigurationPropertyName valid = ConfigurationPropertyName.ofIfValid(name);
        ConfigurationProperty property = valid == null ? null : source.getConfigurationProperty(valid);
        return property != null && found.add(property);
    }
}
