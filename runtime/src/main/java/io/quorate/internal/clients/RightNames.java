package io.quorate.internal.clients;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.support.Nearest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The names under which a configuration grants rights. For a state {@code Bank} with the part {@code CoordinationState}:
 *
 * <ul>
 *   <li>{@code Transfer} is a command or a query of the application, and {@code coordination.Add} one of the part.
 *   <li>{@code bank} and {@code coordination} are all commands and queries of that state. A stored state has the
 *       name {@code database}.
 *   <li>{@code subscribe} shows all applied commands.
 * </ul>
 */
public final class RightNames {
    private static final String SUBSCRIBE = "subscribe";

    /** All meanings of each name. A meaning is a set of classes, in which {@link Subscriber} stands for subscribing. */
    private final Map<String, List<Set<Class<?>>>> meanings = new TreeMap<>();

    /** Finds the names of an application. */
    public RightNames(StateMachine<?> machine) {
        define(SUBSCRIBE, Set.of(Subscriber.class));
        define(machine, nameOf(machine), "");
    }

    private void define(StateMachine<?> machine, String name, String prefix) {
        Set<Class<?>> all = new HashSet<>();
        for (StateMachine.Type one : machine.types()) {
            if (one.isCommand() || one.isQuery()) {
                all.add(one.type());
                define(prefix + one.type().getSimpleName(), Set.of(one.type()));
            }
        }
        define(name, all);
        for (StateMachine.Part part : machine.parts().values()) {
            String inner = prefix + nameOf(part.machine());
            define(part.machine(), inner, inner + ".");
        }
    }

    private void define(String name, Set<Class<?>> types) {
        meanings.computeIfAbsent(name, first -> new ArrayList<>()).add(types);
    }

    private static String nameOf(StateMachine<?> machine) {
        if (machine.store().isPresent()) {
            return "database";
        }
        String name = machine.empty().getClass().getSimpleName().replaceFirst("(?<=.)State$", "");
        return name.isEmpty() ? "state" : name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
    }

    /** Returns all names that can be granted. */
    public List<String> all() {
        return meanings.keySet().stream()
                .filter(name -> problem(name).isEmpty())
                .toList();
    }

    /** Returns the reason why a name cannot be granted, as text for the operator; empty if it can. */
    public Optional<String> problem(String name) {
        List<Set<Class<?>>> found = meanings.getOrDefault(name, List.of());
        if (found.size() > 1) {
            return Optional.of(
                    "'" + name + "' names several things of the application: give their classes different names");
        }
        return found.isEmpty()
                ? Optional.of("'" + ForeignText.cut(name) + "' is no command, query or part of the application; "
                        + Nearest.to(name, meanings.keySet())
                                .map(meant -> "did you mean '" + meant + "'?")
                                .orElse("there are: " + String.join(", ", meanings.keySet())))
                : Optional.empty();
    }

    /**
     * Returns the rights with these names.
     *
     * @throws IllegalArgumentException if a name has a {@link #problem}
     */
    Rights grant(String client, List<String> names) {
        Set<Class<?>> types = new HashSet<>();
        for (String name : names) {
            problem(name).ifPresent(text -> {
                throw new IllegalArgumentException(text);
            });
            types.addAll(meanings.get(name).get(0));
        }
        return new Rights(client, types);
    }

    /** What the clients with one name may do. */
    record Rights(String client, Set<Class<?>> types) {
        boolean allows(Class<?> request) {
            return types.contains(request);
        }

        boolean maySubscribe() {
            return allows(Subscriber.class);
        }

        boolean mayWrite() {
            return types.stream().anyMatch(Command.class::isAssignableFrom);
        }

        /** Returns the text for a request that these rights do not allow. */
        String refusal(String right) {
            return "the client " + client + " lacks the right to " + right + "; add it to quorate.clients.allow."
                    + client + " on all nodes";
        }
    }
}
