package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.Application;
import io.quorate.internal.shape.Shape;
import io.quorate.internal.shape.ShapeDoubts;
import io.quorate.internal.shape.ShapeEdits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code Set.of} has one order in a process, so these tests change the stored order, as another process would have written it. */
class InitialOrderTest {
    private static final StateMachine<Shop> SHOP = StateMachine.of(() -> new Shop(Set.of("a", "b")));

    @TempDir
    private Path directory;

    static final class Shop {
        private static final Map<String, Long> FEES = Map.of("a", 1L, "b", 2L);

        final List<String> fixed = new ArrayList<>(List.of("x", "y"));
        final List<String> direct = new ArrayList<>(Set.of("a", "b"));
        final List<String> copied = new ArrayList<>(direct);
        final ArrayDeque<Long> fees = new ArrayDeque<>(FEES.values());
        final List<String> filled = new ArrayList<>(List.of("first"));
        final List<String> given;

        Shop(Set<String> names) {
            given = new ArrayList<>(names);
            for (String name : FEES.keySet()) {
                filled.add(name + "!");
            }
        }
    }

    static final class Week {
        final Set<DayOfWeek> days = new LinkedHashSet<>(new HashSet<>(List.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)));

        /** A supplier in the outer class would reach its {@code Set.of}. */
        static StateMachine<Week> machine() {
            return StateMachine.of(Week::new);
        }
    }

    /** Gives a field another order, in a line without a mark. */
    private static String withOtherOrder(Shape shape, String field) {
        return shape.text().replaceFirst("(state\\." + field + "\\.initial-order) .*", "$1 any v1 00000000");
    }

    private Path fileWithOtherOrder(StateMachine<?> machine, String field) throws IOException {
        String text = withOtherOrder(new Application<>(machine).shape().withoutCode(), field);
        assertThat(text).contains("any v1 00000000");
        return Files.writeString(directory.resolve("types.txt"), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "copied", "fees", "filled", "given"})
    void anOrderThatDiffersInEachProcessPassesTheBuildAndIsAWarningAtTheStart(String field) throws IOException {
        Path file = fileWithOtherOrder(SHOP, field);
        StateMachineCheck.types(SHOP, file);
        assertThat(file).content().contains(field + ".initial-order varying v1 -");

        Shape release = new Application<>(SHOP).shape();
        Shape stored = Shape.parse(withOtherOrder(release, field));
        assertThat(ShapeEdits.ofDirectory(stored, release).line()).isEmpty();
        assertThat(ShapeEdits.ofMember(stored, release).line()).isEmpty();
        assertThat(ShapeDoubts.of(stored, release)).singleElement().asString().startsWith("field " + field);
    }

    @Test
    void enumConstantsFromAHashSetHaveNoFixedOrder() throws IOException {
        Path file = fileWithOtherOrder(Week.machine(), "days");
        StateMachineCheck.types(Week.machine(), file);
        assertThat(file).content().contains("days.initial-order varying v1 -");
    }

    @Test
    void aFixedOrderIsStillComparedBesideThem() throws IOException {
        Path file = fileWithOtherOrder(SHOP, "fixed");
        assertThatThrownBy(() -> StateMachineCheck.types(SHOP, file))
                .hasMessageContaining("field fixed of the state: the order of its initial items has changed");
    }

    @Test
    void aFileWithoutOrdersGetsOnlyTheFixedOne() throws IOException {
        String text = new Application<>(SHOP).shape().withoutCode().text();
        Path file = Files.writeString(
                directory.resolve("types.txt"),
                text.lines().filter(line -> !line.contains("-order ")).collect(Collectors.joining("\n")));
        StateMachineCheck.types(SHOP, file);
        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.contains("-order any "))
                .singleElement()
                .asString()
                .contains("state.fixed.");
    }
}
