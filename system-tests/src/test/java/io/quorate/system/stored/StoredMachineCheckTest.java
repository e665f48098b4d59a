package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import io.quorate.system.stored.NotesStore.Notes;
import io.quorate.system.stored.NotesStore.Write;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testsupport.fake.FakeStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link StateMachineCheck} with a stored state. */
class StoredMachineCheckTest {
    private static final List<Write> WRITES = List.of(new Write("a"), new Write("b"));
    private static final AtomicInteger SHARED = new AtomicInteger();

    record WriteShared() implements Command<Notes, Boolean> {
        @Override
        public Boolean apply(Notes notes, Context context) {
            return notes.lines.add("line " + SHARED.incrementAndGet());
        }
    }

    record CountInMemory() implements Command<Notes, Integer> {
        @Override
        public Integer apply(Notes notes, Context context) {
            return ++notes.cached;
        }
    }

    record IgnoreFailure() implements Command<Notes, Boolean> {
        @Override
        public Boolean apply(Notes notes, Context context) {
            notes.hasFailed = true;
            return true;
        }
    }

    record Remove(int index) implements Command<Notes, String> {
        @Override
        public String apply(Notes notes, Context context) {
            return notes.lines.remove(index);
        }
    }

    private final NotesStore.Opened stores = new NotesStore.Opened();
    private final StateMachine<Notes> machine = stores.machine()
            .command(2, WriteShared.class)
            .command(3, CountInMemory.class)
            .command(4, IgnoreFailure.class)
            .command(5, Remove.class);

    @AfterEach
    void allStoresAreClosedAndRemoved() {
        assertThat(stores.stillOpen()).isZero();
        assertThat(stores.all).allSatisfy(store -> assertThat(store.directory).doesNotExist());
    }

    @Test
    void theChecksumCoversTheContentOfTheStore() {
        String checksum = StateMachineCheck.run(machine, WRITES, notes -> List.copyOf(notes.lines));
        assertThat(StateMachineCheck.run(machine, WRITES)).isEqualTo(checksum);
        assertThat(StateMachineCheck.run(machine, List.of(new Write("a"), new Write("c"))))
                .isNotEqualTo(checksum);
    }

    @Test
    void contentThatDiffersBetweenReplicasIsFound() {
        assertThatThrownBy(() -> StateMachineCheck.run(machine, List.of(new WriteShared())))
                .hasMessageContaining("has another effect on another replica.\nThe snapshots differ.");
    }

    @Test
    void aValueThatTheStoreKeepsOnlyInMemoryIsFound() {
        assertThatThrownBy(() -> StateMachineCheck.run(machine, List.of(new CountInMemory(), new CountInMemory())))
                .hasMessageContaining("(command 2) has another effect after a restart");
    }

    @Test
    void aFailureThatACommandIgnoresIsFound() {
        assertThatThrownBy(() -> StateMachineCheck.run(machine, List.of(new IgnoreFailure())))
                .hasMessageContaining("(command 1) throws")
                .hasMessageContaining("the notes have failed");
    }

    @Test
    void aReadMayNeitherChangeNorReturnTheState() {
        assertThatThrownBy(() -> StateMachineCheck.run(machine, WRITES, notes -> notes.lines.add("read")))
                .hasMessageContaining("read 1 changes the state");
        assertThatThrownBy(() -> StateMachineCheck.run(machine, WRITES, notes -> notes))
                .hasMessageContaining("is a part of the state");
    }

    @Test
    void theFieldsOfAStoreAreNotCleared() {
        StateMachineCheck.run(machine, WRITES, notes -> notes.lines.size());
        assertThat(stores.all)
                .filteredOn(store -> !store.found.isEmpty())
                .isNotEmpty()
                .allSatisfy(store -> assertThat(store.state().lines).isNotEmpty());
    }

    @Test
    void extremeValuesAreTried() {
        StateMachineCheck.extremes(machine, WRITES);
        assertThatThrownBy(() -> StateMachineCheck.extremes(machine, List.of(new Write("a"), new Remove(0))))
                .hasMessageContaining("Command 2 was replaced by Remove[index=");
    }

    @Test
    void typesDemandAConversionAndOpenNoStore(@TempDir Path directory) {
        Path file = directory.resolve("types.txt");
        assertThatThrownBy(() -> StateMachineCheck.types(StoredClusterTest.IN_MEMORY, file))
                .hasMessageContaining("was missing");
        assertThatThrownBy(() -> StateMachineCheck.types(stores.machine(), file))
                .hasMessageContaining("add .convertingFrom(...)");
        StateMachineCheck.types(StoredClusterTest.converting(stores), file);
        assertThat(stores.all).isEmpty();
    }

    /** Each export begins with another line. */
    private static StateMachine<Notes> withCheckpoints(boolean inspects) {
        return StateMachine.<Notes>stored(directory -> new FakeStore<Notes>(
                        new Notes(),
                        notes -> SHARED.incrementAndGet() + "\n" + String.join("\n", notes.lines),
                        notes -> notes.lines.clear(),
                        (notes, text) -> text.lines().skip(1).forEach(notes.lines::add)) {
                    @Override
                    public Frozen inspect() {
                        byte[] content = state().lines.toString().getBytes(StandardCharsets.UTF_8);
                        return inspects ? out -> out.write(content) : freeze();
                    }
                }.keptIn(directory))
                .command(1, Write.class);
    }

    @Test
    void onlyTheInspectionsMustHaveEqualBytes() {
        assertThat(StateMachineCheck.run(withCheckpoints(true), WRITES))
                .isEqualTo(StateMachineCheck.run(withCheckpoints(true), WRITES));
        assertThatThrownBy(() -> StateMachineCheck.run(withCheckpoints(false), WRITES))
                .hasMessageContaining("Store.inspect");
    }
}
