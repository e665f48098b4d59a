package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.util.List;
import java.util.function.Supplier;

/**
 * A state machine with each of its commands once, as a user would pass it to the check.
 *
 * @param machine creates the state machine with its beans, as each process would
 */
record Program<S>(Supplier<StateMachine<S>> machine, List<? extends Command<S, ?>> commands) {
    void check() {
        StateMachineCheck.run(machine.get(), commands);
    }

    /** Applies the commands twice, on a node that takes no snapshot. */
    void runOnNode() {
        var replica = TestCluster.of(1, machine.get()).replica("n1");
        for (int round = 0; round < 2; round++) {
            commands.forEach(command -> replica.propose(command).join().orThrow());
        }
        assertThat(replica.status().canServe()).isTrue();
    }
}
