package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The classes of a program that {@code java} runs from its source exist only in memory. */
@Tag("process")
class SingleFileProgramTest {
    private static final String PROGRAM = """
            import io.quorate.api.*;
            import io.quorate.testkit.*;
            import java.util.List;

            public class Shop {
                long sum;

                boolean isOpen() { return System.currentTimeMillis() > 0; }

                record Add(int amount) implements Command<Shop, Long> {
                    public Long apply(Shop shop, Context context) { return shop.sum += amount; }
                }

                record Ask() implements Command<Shop, Boolean> {
                    public Boolean apply(Shop shop, Context context) { return shop.isOpen(); }
                }

                public static void main(String[] args) {
                    var machine = StateMachine.of(Shop::new).command(1, Add.class);
                    System.out.println("checksum " + StateMachineCheck.run(machine, List.of(new Add(1))));
                    StateMachineCheck.run(machine.command(2, Ask.class), List.of(new Ask()));
                }
            }
            """;

    @Test
    void theCheckAcceptsARightCommandAndFindsAClock(@TempDir Path directory) throws IOException {
        Path source = Files.writeString(directory.resolve("Shop.java"), PROGRAM);

        Child.Result result = Child.java()
                .add("-cp", System.getProperty("java.class.path"), source.toString())
                .run();

        assertThat(result.output())
                .contains("checksum ", "Ask uses a clock: Shop calls System.currentTimeMillis (Shop.java:8)");
    }
}
