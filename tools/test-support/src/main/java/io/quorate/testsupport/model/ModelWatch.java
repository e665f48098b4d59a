package io.quorate.testsupport.model;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolSetup;
import io.quorate.testkit.model.CoreWatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the cores of one cluster with a model. Each epoch has its own run of the model.
 *
 * @param <S> the type of the model's state
 */
public abstract class ModelWatch<S> implements CoreWatch {
    private final List<Epoch<S>> epochs = new ArrayList<>();
    /** The disks that a test has written, until a core finds them. */
    private final Set<UUID> replaced = new TreeSet<>();
    /** The disks of which a test has started an image. */
    private final Set<UUID> restored = new TreeSet<>();

    private boolean ended;

    /**
     * One epoch of one cluster. If all nodes lose their directories, they form another cluster and begin with epoch 0
     * again.
     *
     * @param members the incarnations of all known members
     * @param started the incarnations that have run a core
     */
    private record Epoch<S>(long number, ModelRun<S> run, Set<UUID> members, Set<UUID> started) {}

    /**
     * Returns the state in which an epoch begins.
     *
     * @param setup the setup of the first core
     * @return the first state of the model
     */
    protected abstract S first(ProtocolSetup setup);

    /**
     * Creates the observer of a core.
     *
     * @param setup the setup of the core
     * @param core the core
     * @param run the model of the epoch
     * @return the core that the node uses
     */
    protected abstract ModelledCore<S, ?> modelled(ProtocolSetup setup, Protocol core, ModelRun<S> run);

    @Override
    public final Protocol created(ProtocolSetup setup, Protocol core) {
        if (ended) {
            return core;
        }
        Epoch<S> epoch = epoch(setup);
        ModelledCore<S, ?> modelled = modelled(setup, core, epoch.run);
        // An earlier process may have ended before its first write. Then the node fetches the log again.
        boolean isNew = epoch.started.add(setup.incarnation()) || (setup.state().isEmpty() && !modelled.hasWritten());
        if (replaced.remove(setup.incarnation())) {
            modelled.replace();
        } else if (isNew) {
            modelled.open();
        }
        modelled.start(restored.contains(setup.incarnation()));
        return modelled;
    }

    private Epoch<S> epoch(ProtocolSetup setup) {
        long number = setup.configuration().epoch();
        Set<UUID> members = Stream.concat(Stream.of(setup.configuration()), setup.changes().values().stream())
                .map(Configuration::members)
                .flatMap(List::stream)
                .map(Member::incarnation)
                .collect(Collectors.toSet());
        members.add(setup.incarnation());
        Epoch<S> epoch = epochs.stream()
                .filter(known -> known.number == number && !Collections.disjoint(known.members, members))
                .findFirst()
                .orElseGet(() -> new Epoch<>(number, new ModelRun<>(first(setup)), new TreeSet<>(), new TreeSet<>()));
        if (epoch.members.isEmpty()) {
            epochs.add(epoch);
        }
        epoch.members.addAll(members);
        return epoch;
    }

    @Override
    public final void replaced(UUID incarnation) {
        replaced.add(incarnation);
    }

    @Override
    public final void restored(UUID incarnation) {
        restored.add(incarnation);
    }

    @Override
    public final void end() {
        ended = true;
        epochs.forEach(epoch -> epoch.run.end());
    }
}
