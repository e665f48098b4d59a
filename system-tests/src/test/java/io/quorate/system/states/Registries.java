package io.quorate.system.states;

import io.quorate.api.AfterLoad;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Services with a secondary index that only a query uses. */
final class Registries {
    private Registries() {}

    static class NeverRebuilt {
        final TreeMap<String, String> hosts = new TreeMap<>();
        final transient Map<String, TreeSet<String>> byHost = new HashMap<>();

        final void index(String service, String host) {
            byHost.computeIfAbsent(host, any -> new TreeSet<>()).add(service);
        }

        void unindex(String service, String host) {
            byHost.getOrDefault(host, new TreeSet<>()).remove(service);
        }
    }

    static class Rebuilt extends NeverRebuilt {
        @AfterLoad
        void rebuild() {
            hosts.forEach(this::index);
        }
    }

    static final class NeverCleaned extends Rebuilt {
        @Override
        void unindex(String service, String host) {}
    }

    interface Indexed {
        @AfterLoad
        void rebuild();
    }

    static final class MarkedInInterface extends NeverRebuilt implements Indexed {
        @Override
        public void rebuild() {
            hosts.forEach(this::index);
        }
    }

    static final class ChangedByHook extends Rebuilt {
        @AfterLoad
        void qualify() {
            hosts.replaceAll((service, host) -> host + ".local");
        }
    }

    record Register(String service, String host) implements Command<NeverRebuilt, Void> {
        @Override
        public Void apply(NeverRebuilt registry, Context context) {
            if (registry.hosts.putIfAbsent(service, host) == null) {
                registry.index(service, host);
            }
            return null;
        }
    }

    record Deregister(String service) implements Command<NeverRebuilt, Void> {
        @Override
        public Void apply(NeverRebuilt registry, Context context) {
            registry.unindex(service, registry.hosts.remove(service));
            return null;
        }
    }

    record ServicesOn(String host) implements Query<NeverRebuilt, List<String>> {
        @Override
        public List<String> ask(NeverRebuilt registry) {
            return List.copyOf(registry.byHost.getOrDefault(host, new TreeSet<>()));
        }
    }

    static StateMachine<NeverRebuilt> withoutQuery(Supplier<NeverRebuilt> empty) {
        return StateMachine.of(empty::get).command(1, Register.class).command(2, Deregister.class);
    }

    static Program<NeverRebuilt> of(Supplier<NeverRebuilt> empty) {
        return new Program<>(
                () -> withoutQuery(empty).query(3, ServicesOn.class),
                List.of(new Deregister("mail"), new Register("mail", "secret")));
    }
}
