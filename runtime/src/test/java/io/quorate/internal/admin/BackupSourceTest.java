package io.quorate.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Replica;
import io.quorate.internal.apply.Rewind;
import io.quorate.internal.apply.StateHome;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.epoch.Epochs;
import io.quorate.internal.lanes.Lanes;
import io.quorate.internal.lanes.Loop;
import io.quorate.internal.state.FakeApplier;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSourceTest {
    /** Both ways to a snapshot fail here, and the message shows which one was taken. */
    @ParameterizedTest
    @CsvSource({"false, true, an ordinary snapshot", "true, false, an ordinary snapshot", "true, true, no good state"})
    void aLocalBackupRewindsOnlyADegradedReplicaInAnEpoch(boolean isDegraded, boolean isInEpoch, String message) {
        CurrentEpoch epoch = new CurrentEpoch();
        if (isInEpoch) {
            epoch.begin(Epochs.ofFollower(call -> {}));
        }
        Loop loop = stub(Loop.class, arguments -> {
            ((Runnable) arguments[0]).run();
            return null;
        });
        BackupSource source = new BackupSource(
                stub(Replica.class, any -> CompletableFuture.failedFuture(new IOException("an ordinary snapshot"))),
                () -> isDegraded ? Optional.of(FakeApplier.unreadableSnapshot()) : Optional.empty(),
                new Rewind(null, null, null, null, null, null, epoch::base),
                epoch,
                null,
                new StateHome.Heap(null, null),
                null,
                stub(Lanes.class, any -> loop));

        assertThat(source.serve(new AdminRequest.Backup(true), progress -> {}))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining(message);
    }

    private static <T> T stub(Class<T> type, Function<Object[], Object> call) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> call.apply(arguments)));
    }
}
