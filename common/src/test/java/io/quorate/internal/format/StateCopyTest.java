package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy of the state that a generated snapshot makes. */
class StateCopyTest {
    static final class Groups {
        final ArrayDeque<Integer> deque = new ArrayDeque<>();
        final LinkedHashMap<Integer, String> linkedMap = new LinkedHashMap<>();
        final LinkedHashSet<Integer> linkedSet = new LinkedHashSet<>();
        final ArrayList<String> list = new ArrayList<>();
        final TreeMap<String, String> treeMap = new TreeMap<>(Comparator.reverseOrder());
        final TreeSet<String> treeSet = new TreeSet<>();
        final TreeMap<Integer, String> withNumbers = new TreeMap<>();
        int added;

        void add(int count) {
            for (int i = 0; i < count; i++) {
                int key = ++added * 7919 % 100_003;
                String value = key % 5 == 0 ? null : "v" + key;
                deque.addFirst(key);
                linkedMap.put(key, value);
                linkedSet.add(key);
                list.add(value);
                treeMap.put("k" + key, value);
                treeSet.add("k" + key);
                withNumbers.put(key, value);
            }
        }
    }

    private final Application<Groups> application = new Application<>(StateMachine.of(Groups::new));
    private final Groups state = application.ask(groups -> groups);

    private static byte[] saved(Frozen view) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        view.save(out);
        return out.toByteArray();
    }

    /** With 8,192 items, the copy ends with a page. With 8,191, a page ends between a key and its value. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100, 8_191, 8_192})
    void aCopyHasTheBytesOfTheStateAtItsMoment(int items) throws IOException {
        state.add(items);
        byte[] direct = saved(application::save);
        try (Frozen view = application.freeze().orElseThrow()) {
            state.treeMap.replaceAll((key, value) -> "changed");
            state.linkedMap.replaceAll((key, value) -> "changed");
            state.list.clear();
            state.add(3);
            assertThat(saved(view)).isEqualTo(direct);
        }
    }

    @Test
    void aCopyNeedsAtMostTenBytesForAnEntry() {
        int entries = 20_000;
        for (int i = 0; i < entries; i++) {
            state.treeMap.put("k" + i, "");
            state.linkedMap.put(i, "");
        }
        assertThat(Allocations.of(() -> application.freeze().orElseThrow().close()))
                .isLessThanOrEqualTo(10L * 2 * entries);
    }

    /** Closing the view has the same effect as a full heap. The test of all limits uses a real one. */
    @Test
    void afterALostCopyOneSnapshotIsWrittenWithoutACopy() {
        state.add(1);
        Frozen view = application.freeze().orElseThrow();
        view.close();
        assertThatThrownBy(() -> saved(view)).isInstanceOf(CopyLostException.class);
        assertThat(application.freeze()).isEmpty();
        assertThat(application.freeze()).isPresent();
    }
}
