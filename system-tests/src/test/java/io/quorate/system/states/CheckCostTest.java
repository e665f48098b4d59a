package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.internal.platform.Child;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link StateMachineCheck} reads the code of a few classes, whatever else is on the class path. */
@Tag("process")
class CheckCostTest {
    /** Prints the bytes that one check allocates. */
    static final class Sum {
        long value;

        record Add(long amount) implements Command<Sum, Long> {
            @Override
            public Long apply(Sum sum, Context context) {
                return sum.value += amount;
            }
        }

        public static void main(String[] args) {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();
            StateMachineCheck.run(StateMachine.of(Sum::new).command(1, Add.class), List.of(new Add(40), new Add(2)));
            System.out.println(threads.getCurrentThreadAllocatedBytes() - before);
        }
    }

    @Test
    void aLargeUnrelatedJarCostsNothing(@TempDir Path directory) throws IOException {
        Path library = directory.resolve("library.jar");
        try (ZipOutputStream jar = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(library)))) {
            for (int i = 0; i < 50_000; i++) {
                jar.putNextEntry(new ZipEntry("org/example/part" + i / 100 + "/Unrelated" + i + ".class"));
            }
        }
        String classPath = System.getProperty("java.class.path");

        long growth = allocated(classPath + File.pathSeparator + library) - allocated(classPath);

        assertThat(growth).isLessThan(10 << 20);
    }

    private static long allocated(String classPath) throws IOException {
        Child.Result result = Child.command(Child.JAVA)
                .add("-cp", classPath, Sum.class.getName())
                .run();
        assertThat(result.exitCode()).as(result.output()).isZero();
        return Long.parseLong(result.output().lines().reduce("", (earlier, last) -> last));
    }
}
