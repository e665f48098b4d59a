package io.quorate.transport.tcp;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The versions of the jars that must match for epoll. Netty's own {@code Version} reads a file with the same name in all
 * jars, so it misses the versions in a fat jar, and reports the last of two equal artifacts although the first is used.
 *
 * @param byArtifact the versions of the artifacts that are present
 */
record NettyVersions(Map<String, String> byArtifact) {
    private static final List<String> ARTIFACTS = List.of(
            "netty-common",
            "netty-buffer",
            "netty-transport",
            "netty-transport-native-unix-common",
            "netty-transport-classes-epoll",
            "netty-transport-native-epoll");

    /** Reads the versions, without loading a class. */
    static NettyVersions of(ClassLoader loader) {
        Map<String, String> versions = new LinkedHashMap<>();
        for (String artifact : ARTIFACTS) {
            version(loader, artifact).ifPresent(version -> versions.put(artifact, version));
        }
        return new NettyVersions(versions);
    }

    private static Optional<String> version(ClassLoader loader, String artifact) {
        Properties pom = new Properties();
        try (InputStream in = loader.getResourceAsStream("META-INF/maven/io.netty/" + artifact + "/pom.properties")) {
            if (in != null) {
                pom.load(in);
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.ofNullable(pom.getProperty("version"));
    }

    boolean differ() {
        return byArtifact.values().stream().distinct().count() > 1;
    }

    /** Returns the artifacts whose version is unknown. */
    List<String> missing() {
        return ARTIFACTS.stream()
                .filter(artifact -> !byArtifact.containsKey(artifact))
                .toList();
    }

    @Override
    public String toString() {
        return byArtifact.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
    }
}
