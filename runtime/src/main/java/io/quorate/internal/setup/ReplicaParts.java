package io.quorate.internal.setup;

import io.quorate.api.StateMachine;
import io.quorate.internal.lanes.Lanes;
import io.quorate.internal.request.ClusterClock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.ReplicaObserver;
import io.quorate.spi.Transport;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongSupplier;

/**
 * The parts of a replica.
 *
 * @param settings the settings of the replica
 * @param protocols the protocols that it can run, by name
 * @param storage the storage, not yet recovered; closed with the replica
 * @param transport the transport, not yet started; closed with the replica
 * @param lanes the threads; ended with the replica
 * @param machine describes the application
 * @param policy selects the mechanism for changes of the configuration
 * @param clocks the clocks of this machine; those of the simulator follow its schedule
 * @param random returns true random numbers; those of the simulator come from its seed
 * @param observer observes the replica; its exceptions are logged and do not reach the replica
 * @param unreachable the reason why other machines cannot connect to this node, if it is known at the start
 * @param <S> the type of the state
 */
public record ReplicaParts<S>(
        ReplicaSettings settings,
        SortedMap<String, ProtocolFactory> protocols,
        LogStorage storage,
        Transport transport,
        Lanes lanes,
        StateMachine<S> machine,
        ReconfigurationPolicy policy,
        ClusterClock.Source clocks,
        LongSupplier random,
        ReplicaObserver observer,
        Optional<String> unreachable) {
    /** Guards the observer. */
    public ReplicaParts {
        observer = new GuardedObserver(observer);
    }
}
