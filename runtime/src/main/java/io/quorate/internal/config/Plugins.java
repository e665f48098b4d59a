package io.quorate.internal.config;

import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Plugin.Role;
import io.quorate.spi.plugin.WrappedPlugin;
import io.quorate.spi.support.Nearest;
import java.net.URL;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The available plugins, by role and name. A plugin that cannot be loaded is left out, with the reason. */
public final class Plugins {
    /** The number of loading failures after which the search ends. */
    private static final int MAX_FAILURES = 100;

    private final Map<Role, SortedMap<String, List<Plugin>>> byRole = new EnumMap<>(Role.class);
    private final Map<Role, SortedMap<String, String>> unfit = new EnumMap<>(Role.class);
    private final List<String> leftOut = new ArrayList<>();

    private Plugins() {
        for (Role role : Role.values()) {
            byRole.put(role, new TreeMap<>());
            unfit.put(role, new TreeMap<>());
        }
    }

    /**
     * Finds plugins.
     *
     * @param given the plugins of the program; their classes are not loaded again from the class path
     * @param loader the class loader to search
     * @return all plugins
     */
    public static Plugins find(Collection<Plugin> given, ClassLoader loader) {
        Plugins plugins = new Plugins();
        given.forEach(plugins::add);
        Iterator<Plugin> services = ServiceLoader.load(Plugin.class, loader).iterator();
        for (int failures = 0; failures < MAX_FAILURES; ) {
            try {
                if (!services.hasNext()) {
                    break;
                }
                Plugin plugin = services.next();
                if (given.stream().noneMatch(one -> one.getClass() == plugin.getClass())) {
                    plugins.add(plugin);
                }
            } catch (ServiceConfigurationError | LinkageError e) {
                failures++;
                plugins.leftOut.add(reason(e));
            }
        }
        return plugins;
    }

    private static String reason(Throwable e) {
        return e.getCause() == null ? e.getMessage() : e.getMessage() + ": " + e.getCause();
    }

    private void add(Plugin plugin) {
        int version = plugin.spiVersion();
        if (version == Plugin.SPI_VERSION) {
            byRole.get(plugin.role())
                    .computeIfAbsent(plugin.name(), name -> new ArrayList<>())
                    .add(plugin);
        } else {
            String why = source(plugin) + " was built for version " + version
                    + " of the plugin SPI, but this is version " + Plugin.SPI_VERSION
                    + "; use releases that belong together";
            leftOut.add(why);
            unfit.get(plugin.role()).put(plugin.name(), why);
        }
    }

    /** Returns the class and the jar of a plugin. */
    private static String source(Plugin plugin) {
        Class<?> type = plugin.getClass();
        return type.getName()
                + Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                        .map(CodeSource::getLocation)
                        .map(URL::getPath)
                        .map(path -> " from " + path)
                        .orElse("");
    }

    /**
     * Returns the plugins that cannot be used.
     *
     * @return sentences for people
     */
    List<String> leftOut() {
        return leftOut;
    }

    /**
     * Returns the plugins of a role that have a unique name.
     *
     * @param role the role
     * @return the plugins, sorted by name
     */
    public List<Plugin> of(Role role) {
        return byRole.get(role).values().stream()
                .filter(named -> named.size() == 1)
                .map(named -> named.get(0))
                .toList();
    }

    /**
     * True if there is a plugin with this name.
     *
     * @param role the role
     * @param name the name
     * @return true if at least one plugin has the name
     */
    boolean has(Role role, String name) {
        return byRole.get(role).containsKey(name);
    }

    /** Finds a plugin as {@link #choose} does, but reports no problem. */
    Optional<Plugin> named(Role role, String name) {
        return of(role).stream().filter(plugin -> plugin.name().equals(name)).findFirst();
    }

    /** True if the program has passed a {@link WrappedPlugin} for a role. */
    boolean wraps(Role role) {
        return of(role).stream().anyMatch(WrappedPlugin.class::isInstance);
    }

    /**
     * Reports names that several plugins use.
     *
     * @param problems receives the problems
     */
    void reportDuplicates(Problems problems) {
        duplicates(problems::add);
    }

    /**
     * Returns the reasons for all plugins that {@link #of} does not list.
     *
     * @return sentences for people
     */
    public List<String> unusable() {
        List<String> reasons = new ArrayList<>(leftOut);
        duplicates((key, reason) -> reasons.add(key + ": " + reason));
        return reasons;
    }

    private void duplicates(BiConsumer<String, String> report) {
        byRole.forEach((role, named) -> named.forEach((name, plugins) -> {
            if (plugins.size() > 1) {
                report.accept(
                        key(role),
                        "there are " + plugins.size() + " modules named '" + name
                                + "'; take all but one off the class path:"
                                + plugins.stream()
                                        .map(plugin -> "\n    " + source(plugin))
                                        .sorted()
                                        .collect(Collectors.joining()));
            }
        }));
    }

    /**
     * Finds a plugin by its name.
     *
     * @param role the role
     * @param name the name in the configuration file
     * @param problems receives a problem if there is no such plugin
     * @return the plugin; empty unless exactly one plugin has the name
     */
    Optional<Plugin> choose(Role role, String name, Problems problems) {
        List<Plugin> named = byRole.get(role).getOrDefault(name, List.of());
        if (named.isEmpty()) {
            problems.add(key(role), missing(role, name));
        }
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    /**
     * Returns the key of the setting that chooses the plugin of a role.
     *
     * @param role the role
     * @return the full key
     */
    static String key(Role role) {
        return ReferenceSettings.ROOT + "." + role.key();
    }

    private String missing(Role role, String name) {
        String unfitWhy = unfit.get(role).get(name);
        if (unfitWhy != null) {
            return unfitWhy;
        }
        String noun = role.key().replace('-', ' ');
        Collection<String> there = byRole.get(role).keySet();
        String list =
                there.isEmpty() ? "there is none on the class path" : "on the class path: " + String.join(", ", there);
        if (KnownModules.names(role).contains(name)) {
            return "the " + noun + " '" + name + "' is not on the class path; add " + artifact(role, name) + " (" + list
                    + ")" + (there.isEmpty() ? ReferenceSettings.MERGED : "");
        }
        String guess = Nearest.question(name, there)
                .or(() -> Nearest.to(name, KnownModules.names(role))
                        .map(near -> "; did you mean '" + near + "', from " + artifact(role, near) + "?"))
                .orElse("");
        return "no " + noun + " is named '" + name + "'" + guess + " (" + list + ")";
    }

    private static String artifact(Role role, String name) {
        return KnownModules.artifactOfSection(role.key() + "-" + name).orElseThrow();
    }
}
