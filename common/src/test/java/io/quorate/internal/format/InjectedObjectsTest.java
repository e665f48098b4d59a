package io.quorate.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots of a state whose field begins with an object from outside, such as an injected bean or a constant. */
class InjectedObjectsTest {
    static final class Bean {
        final ArrayList<String> names;

        Bean(Bean wrapped) {
            this.names = wrapped.names;
        }

        Bean(String... names) {
            this.names = new ArrayList<>(List.of(names));
        }
    }

    static final class State {
        final Bean bean;
        final ArrayList<Bean> all = new ArrayList<>();

        State(Bean bean) {
            this.bean = bean;
        }
    }

    private static StateMachine<State> machine(Supplier<Bean> bean) {
        return StateMachine.of(() -> new State(bean.get()))
                .value(1, Bean.class, String[].class, one -> one.names.toArray(String[]::new), Bean::new);
    }

    private static void apply(Application<State> application, Consumer<State> change) {
        Command<State, Void> command = (state, context) -> {
            change.accept(state);
            return null;
        };
        application.apply(command, null);
    }

    private List<String> namesInANewProcess(byte[] snapshot) {
        Application<State> next = new Application<>(machine(Bean::new));
        Snapshots.load(next, snapshot);
        return next.ask(state -> state.bean.names);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotContainsAnInjectedObjectEvenAfterARestartWithinTheProcess(boolean isWrapped) {
        Bean bean = new Bean();
        Application<State> first = new Application<>(machine(() -> isWrapped ? new Bean(bean) : bean));
        apply(first, state -> state.bean.names.add("a"));
        assertThat(namesInANewProcess(Snapshots.of(first))).containsExactly("a");

        Application<State> second = new Application<>(machine(() -> isWrapped ? new Bean(bean) : bean));
        Snapshots.load(second, Snapshots.of(first));
        assertThat(namesInANewProcess(Snapshots.of(second))).containsExactly("a");
    }

    @Test
    void aSnapshotFromBeforeTheChangeOfAnInjectedObjectRestoresItsInitialValue() {
        Bean bean = new Bean();
        Application<State> application = new Application<>(machine(() -> bean));
        byte[] snapshot = Snapshots.of(application);
        apply(application, state -> state.bean.names.add("later"));

        Snapshots.load(application, snapshot);

        assertThat(application.<List<String>>ask(state -> state.bean.names)).isEmpty();
    }

    @Test
    void aSharedConstantStaysOutOfSnapshotsAndKeepsItsIdentity() {
        Bean constant = new Bean();
        Application<State> application = new Application<>(machine(() -> constant));
        assertThat(Snapshots.of(application)).asString(UTF_8).doesNotContain("bean");

        apply(application, state -> state.all.add(constant));
        Snapshots.load(application, Snapshots.of(application));

        assertThat(application.<Bean>ask(state -> state.bean)).isSameAs(constant);
    }

    @Test
    void theAdviceForALockIsTransient() {
        class Locked {
            final ReentrantLock lock = new ReentrantLock();
            final Object monitor = new Object();
        }
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Locked::new)))
                .hasMessageFindingMatch("field lock .* as transient .* field monitor .* as transient")
                .hasMessageNotContaining(".value(");
    }
}
