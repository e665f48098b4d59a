package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.quorate.internal.config.ReferenceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Editors complete and explain settings with a file that this test generates from the {@code reference.conf} files. */
class MetadataTest {
    private static final Path FILE = Path.of(System.getProperty("tests.root"))
            .resolve("extensions/spring-boot-starter/src/main/resources/META-INF/spring-configuration-metadata.json");

    private static final Property HEALTH = new Property(
            "management.health.quorate.enabled",
            "java.lang.Boolean",
            true,
            "If true, replicas and clients take part in the health endpoint and the readiness probe, and replicas in the"
                    + " liveness probe.");

    private static final String LISTS = "java.util.Map<java.lang.String,java.util.List<java.lang.String>>";

    private record Property(String name, String type, Object defaultValue, String description) {}

    /** A setting without a comment shares that of the line above. */
    private static void collect(String prefix, ConfigObject section, List<Property> properties) {
        List<Map.Entry<String, ConfigValue>> entries = new ArrayList<>(section.entrySet());
        entries.sort(Comparator.comparing(entry -> entry.getValue().origin().lineNumber()));
        String description = "";
        for (Map.Entry<String, ConfigValue> entry : entries) {
            String name = prefix + "." + entry.getKey();
            ConfigValue value = entry.getValue();
            if (value instanceof ConfigObject inner && !inner.isEmpty()) {
                collect(name, inner, properties);
                continue;
            }
            List<String> comments = value.origin().comments();
            if (!comments.isEmpty()) {
                description = comments.stream().map(String::strip).collect(Collectors.joining(" "));
            }
            properties.add(new Property(
                    name,
                    name.equals("quorate.clients.allow") ? LISTS : type(value),
                    value instanceof ConfigObject ? null : value.unwrapped(),
                    description));
        }
    }

    /** Durations and sizes are texts, because they have the units of HOCON and not those of Spring. */
    private static String type(ConfigValue standard) {
        return switch (standard.valueType()) {
            case BOOLEAN -> "java.lang.Boolean";
            case NUMBER -> standard.unwrapped() instanceof Double ? "java.lang.Double" : "java.lang.Long";
            case OBJECT -> "java.util.Map<java.lang.String,java.lang.String>";
            case LIST -> "java.util.List<java.lang.String>";
            case STRING, NULL -> "java.lang.String";
        };
    }

    @Test
    void theMetadataDescribesEverySetting() throws IOException {
        List<Property> properties = new ArrayList<>(List.of(HEALTH));
        collect(
                "quorate",
                ReferenceSettings.load(List.of(getClass().getClassLoader())).root(),
                properties);
        collect("quorate", ClientSettings.DEFAULTS, properties);
        properties.sort(Comparator.comparing(Property::name));
        Gson gson = new GsonBuilder().disableHtmlEscaping().create();
        String expected = properties.stream()
                .map(gson::toJson)
                .collect(Collectors.joining(",\n  ", "{\"properties\": [\n  ", "\n]}\n"));
        if ("write".equals(System.getProperty("metadata"))) {
            Files.writeString(FILE, expected);
        }

        assertThat(properties)
                .hasSizeGreaterThan(50)
                .allSatisfy(property ->
                        assertThat(property.description()).as(property.name()).isNotEmpty());
        assertThat(FILE)
                .as("./quorate test spring-boot-starter/MetadataTest -Dmetadata=write updates this file")
                .usingCharset("UTF-8")
                .hasContent(expected);
    }
}
