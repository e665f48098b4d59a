package io.quorate.system.compatibility.programs;

import io.quorate.system.Pom.Dependency;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Describes what the build of a program gets from the artifacts, apart from the signatures. */
final class Packaging {
    /** Other artifacts may replace their libraries. With this one, programs also compile against the libraries. */
    private static final String STARTER = "quorate-starter";

    private static final int MAJOR_VERSION_OFFSET = 6;
    private static final int MAJOR_VERSION_OF_JAVA_0 = 44;

    private final Build build;
    private final Set<String> facts = new TreeSet<>();

    private Packaging(Build build) {
        this.build = build;
    }

    /** Returns one sentence for each thing that a later build must keep. */
    static Set<String> facts(Build build, List<Class<?>> types) {
        Packaging packaging = new Packaging(build);
        for (Artifact artifact : build.artifacts()) {
            packaging.add(artifact, "is published and in the BOM");
            packaging.add(artifact, "has the module name " + artifact.moduleName());
            packaging.addTypes(artifact, types);
            packaging.addServices(artifact);
            packaging.addDependencies(artifact, artifact, true);
        }
        return packaging.facts;
    }

    private void add(Artifact artifact, String fact) {
        facts.add(artifact.id() + " " + fact);
    }

    private void addTypes(Artifact artifact, List<Class<?>> types) {
        for (Class<?> type : types) {
            byte[] file = artifact.files().get(Artifact.fileOf(type.getName()));
            if (file != null) {
                add(artifact, "contains " + type.getName());
                int major = ByteBuffer.wrap(file).getShort(MAJOR_VERSION_OFFSET);
                add(artifact, "runs on Java " + (major - MAJOR_VERSION_OF_JAVA_0));
            }
        }
    }

    private void addServices(Artifact artifact) {
        artifact.files().forEach((file, content) -> {
            if (file.startsWith("META-INF/services/") || file.startsWith("META-INF/spring/")) {
                new String(content, StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.replaceAll("#.*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .forEach(provider -> add(artifact, "names " + provider + " in " + file));
            }
        });
    }

    /** Follows the dependencies through the artifacts, so that one may move to a module that brings it as well. */
    private void addDependencies(Artifact artifact, Artifact through, boolean compiles) {
        for (Dependency dependency : through.pom().dependencies()) {
            if (dependency.optional() || !Set.of("compile", "runtime").contains(dependency.scope())) {
                continue;
            }
            boolean visible = compiles && dependency.scope().equals("compile");
            String name = dependency.groupId() + ":" + dependency.artifactId();
            if (dependency.groupId().equals("io.quorate")
                    || (visible && artifact.id().equals(STARTER))) {
                add(artifact, "brings " + name + " at run time");
                if (visible) {
                    add(artifact, "brings " + name + " at compile time");
                }
            }
            build.artifacts().stream()
                    .filter(next -> next.id().equals(dependency.artifactId()))
                    .forEach(next -> addDependencies(artifact, next, visible));
        }
    }
}
