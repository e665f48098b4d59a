package io.quorate.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.api.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReportViewTest {
    @Test
    void aScanShowsTheCommitAndItsVisitorDoesNotDelayTheClose(@TempDir Path directory) throws IOException {
        try (Store<KeyValues> store = RocksStore.open(directory)) {
            store.state().put(new byte[] {1}, new byte[0]);
            store.state().put(new byte[] {2}, new byte[0]);
            store.commit(new byte[1]);
            store.state().put(new byte[] {3}, new byte[0]);
            Store.View<KeyValues> view = store.view().orElseThrow();
            KeyValues state = view.state();
            List<Integer> seen = new ArrayList<>();
            state.scan(new byte[0], (key, value) -> seen.add((int) key[0]));
            assertThat(seen).containsExactly(1, 2);
            assertThatIllegalStateException()
                    .isThrownBy(() -> state.scan(new byte[0], (key, value) -> {
                        CompletableFuture.runAsync(view::close, task -> new Thread(task).start())
                                .join();
                        return true;
                    }));
        }
    }
}
