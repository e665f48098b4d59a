package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas compare the checksums of their states, so a mixed cluster needs the same snapshot bytes for items of any size. */
@Tag(Baseline.TAG)
class SameSnapshotsTest {
    @Test
    void itemsOfAnySizeHaveTheSameBytesAsInTheBaseline() throws IOException {
        List<Path> release = new ArrayList<>(Baseline.newest().classPath());
        release.add(Repository.module("system-tests").resolve("target/test-classes"));

        List<String> released = shapes(Child.command(Build.java(release, "-Xmx128m", SnapshotShapes.class.getName())));
        List<String> present = shapes(Child.java(SnapshotShapes.class, "-Xmx128m"));

        assertThat(present).hasSizeGreaterThan(100).containsExactlyElementsOf(released);
    }

    private static List<String> shapes(Child.Command program) throws IOException {
        Child.Result result = program.run();
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output().lines().filter(line -> line.startsWith("Fill")).toList();
    }
}
