package io.quorate.browser.live;

import io.quorate.browser.nodes.Link;
import io.quorate.browser.nodes.Nodes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The cut links and the paused nodes of one cluster. */
final class InjectedFaults {
    private final Nodes nodes;
    private final Set<Link> cut = new LinkedHashSet<>();
    private final Set<String> paused = new TreeSet<>();

    InjectedFaults(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Performs an action on links or nodes. */
    void perform(Action action) {
        switch (action.kind()) {
            case CUT -> cut.add(action.link());
            case HEAL -> cut.remove(action.link());
            case HUB -> cutAllExcept(action.node());
            case KILL -> kill(action.node());
            case RESTART -> {
                kill(action.node());
                nodes.restart(action.node());
            }
            case PAUSE -> nodes.replica(action.node()).ifPresent(running -> paused.add(action.node()));
            case RESUME -> paused.remove(action.node());
            case REPAIR -> {
                cut.clear();
                paused.clear();
                nodes.names().forEach(nodes::restart);
            }
            default -> throw new IllegalArgumentException(action + " is neither a fault nor a repair");
        }
        nodes.cut(new LinkedHashSet<>(cut()));
        nodes.pause(paused);
    }

    private void kill(String name) {
        paused.remove(name);
        nodes.kill(name);
    }

    private void cutAllExcept(String hub) {
        List<String> others =
                nodes.names().stream().filter(name -> !name.equals(hub)).toList();
        for (String one : others) {
            others.stream().filter(other -> !other.equals(one)).forEach(other -> cut.add(new Link(one, other)));
        }
    }

    /** Returns the cut links, without those of removed nodes. */
    List<Link> cut() {
        List<String> names = nodes.names();
        return cut.stream()
                .filter(link -> names.contains(link.one()) && names.contains(link.other()))
                .toList();
    }

    /** True if a node is neither down nor paused. */
    boolean isActive(String name) {
        return nodes.names().contains(name) && nodes.replica(name).isPresent() && !isPaused(name);
    }

    boolean isPaused(String name) {
        return paused.contains(name);
    }
}
