package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings, commands, exit codes, JSON fields, metrics and routes of the baseline stay as they are. */
class OfferedItemsTest {
    @Test
    @Tag("slow")
    void theBuildOffersExactlyTheListedItems(@TempDir Path directory) throws IOException, ReflectiveOperationException {
        Set<String> offered = new TreeSet<>(SettingItems.collect(directory));
        offered.addAll(CommandItems.collect());
        offered.addAll(OperatorTour.collect(directory));

        list().requireOffered(offered);
    }

    @Test
    @Tag(Baseline.TAG)
    void theListKeepsEveryItemOfTheBaseline() throws IOException {
        ItemList released = new ItemList(Baseline.newest().committedLines(ItemList.FILE));

        DeliberateBreaks.listed().requireExactly(DeliberateBreaks.ITEM, list().removedSince(released));
    }

    @Test
    void aChangedItemFailsWithItsOldAndItsNewForm() {
        assertThatThrownBy(() -> new ItemList(List.of("setting a = 1")).requireOffered(Set.of("setting a = 2")))
                .hasMessageContainingAll("no longer offers them:\nsetting a = 1", "new:\nsetting a = 2");
    }

    @Test
    void aNewItemFailsUntilItIsListed() {
        assertThatThrownBy(() -> new ItemList(List.of("# comment", "")).requireOffered(Set.of("command new")))
                .hasMessageContainingAll("Add these lines", "command new");
    }

    @Test
    void aRequiredArgumentMayBecomeOptionalButNotTheReverse() {
        new ItemList(List.of("command a requires #0", "command a")).requireOffered(Set.of("command a"));

        assertThatThrownBy(() -> new ItemList(List.of("command a requires #0", "command a"))
                        .requireOffered(Set.of("command a requires #0")))
                .hasMessageContaining("no longer offers them:\ncommand a\n");
    }

    @Test
    void aLineThatLeavesTheListCountsAsRemoved() {
        ItemList released = new ItemList(List.of("command old", "command kept"));

        assertThat(new ItemList(List.of("# command old", "command kept", "command new")).removedSince(released))
                .containsExactly("command old");
    }

    private static ItemList list() throws IOException {
        try (InputStream text = OfferedItemsTest.class.getResourceAsStream(ItemList.FILE)) {
            return new ItemList(new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        }
    }
}
