package io.quorate.internal.config;

import com.google.inject.Module;
import com.typesafe.config.ConfigException;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Plugin.Role;
import io.quorate.spi.plugin.SettingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides where each part of a replica comes from: from the application, or from the plugin that the configuration names. */
final class PartChoice {
    final Overrides overrides;
    final Wiring wiring;
    private final Plugins plugins;
    private final ReplicaSection replica;
    private final SectionReader sections;
    private final Problems problems;
    private final List<String> unused = new ArrayList<>();

    /** The way to create a part. */
    interface Recipe<T> {
        /** Returns empty after it has reported a problem. */
        Optional<T> make();
    }

    PartChoice(
            Plugins plugins, Overrides overrides, ReplicaSection replica, SectionReader sections, Problems problems) {
        this.plugins = plugins;
        this.overrides = overrides;
        this.replica = replica;
        this.sections = sections;
        this.problems = problems;
        this.wiring = new Wiring(overrides, replica.config());
    }

    /** Returns the name that the configuration chooses for a role. */
    Optional<String> name(Role role) {
        return replica.name(role);
    }

    /** Finds the plugin that the configuration chooses; reports a problem if there is none. */
    Optional<Plugin> chosen(Role role) {
        return name(role)
                .filter(name -> !problems.has(Plugins.key(role)))
                .flatMap(name -> plugins.choose(role, name, problems));
    }

    /** Returns the key of the setting that stands for a part in messages. */
    String section(Role role, Class<?> part) {
        return overrides.replacement(part).isPresent()
                ? role.key()
                : chosen(role).map(Plugin::section).orElse(role.key());
    }

    /** Returns the sections of the plugins that the configuration does not choose for a role. */
    Stream<String> idleSections(Role role) {
        String name = name(role).orElse("");
        String meant = role == Role.LEADER_ELECTION && name.equals(OfferedProtocols.AUTOMATIC)
                ? OfferedProtocols.AUTOMATIC_ELECTION
                : name;
        return plugins.named(role, meant).stream()
                .flatMap(chosen -> plugins.of(role).stream()
                        .map(Plugin::section)
                        .distinct()
                        .filter(section -> !section.equals(chosen.section())));
    }

    /** False for a plugin with its own Guice module, whose providers may open something. */
    boolean isHarmlessToCreate(Role role, Class<?> part) {
        return overrides.replacement(part).isPresent()
                || chosen(role).stream()
                        .flatMap(plugin -> Arrays.stream(plugin.getClass().getMethods()))
                        .anyMatch(method ->
                                method.getName().equals("module") && method.getDeclaringClass() == Plugin.class);
    }

    /** Lets the chosen plugin read its settings, unless the application replaces it. Returns empty after a problem. */
    <T> Optional<Recipe<T>> recipe(Role role, Class<T> part) {
        Optional<Module> replacement = overrides.replacement(part);
        if (replacement.isEmpty()) {
            return chosen(role).flatMap(plugin -> recipe(plugin, part));
        }
        return Optional.of(() -> reporting(role, replacement.get(), module -> Optional.of(wiring.make(part, module))));
    }

    /** Lets a plugin read its settings. Returns empty after a problem. */
    <T> Optional<Recipe<T>> recipe(Plugin plugin, Class<T> part) {
        return module(plugin, true)
                .map(first -> () -> reporting(
                        plugin.role(), first, module -> build(plugin, module, true, any -> wiring.make(part, any))));
    }

    Optional<Module> module(Plugin plugin, boolean required) {
        return sections.module(plugin, required);
    }

    /**
     * Creates the object of a plugin. If its constructor refuses a setting, lets {@link SectionReader} try again, which corrects
     * spellings and finds the further mistakes.
     *
     * @throws RuntimeException if the object cannot be created for another reason
     */
    <T> Optional<T> build(Plugin plugin, Module first, boolean required, Function<Module, T> create) {
        Function<Module, T> plainly = module -> {
            try {
                return create.apply(module);
            } catch (RuntimeException e) {
                throw Wiring.unwrapped(e);
            }
        };
        try {
            return Optional.of(plainly.apply(first));
        } catch (SettingException | ConfigException e) {
            return sections.read(plugin, required, plainly);
        }
    }

    private <T> Optional<T> reporting(Role role, Module module, Function<Module, Optional<T>> create) {
        try {
            return create.apply(module);
        } catch (RuntimeException | LinkageError e) {
            cannotBuild(role, e);
            return Optional.empty();
        }
    }

    void cannotBuild(Role role, Throwable e) {
        problems.add(Plugins.key(role), "this module cannot be built: " + Wiring.sentence(e));
    }

    /** Notes something that the application has passed in vain. */
    void noteUnused(String text) {
        unused.add(text);
    }

    /** Describes what the application has passed in vain. */
    List<String> unused() {
        List<String> all = new ArrayList<>(unused);
        for (Role role : Role.values()) {
            if (plugins.wraps(role) && name(role).filter("wrapped"::equals).isEmpty()) {
                all.add("a WrappedPlugin is not used, because the configuration does not say " + role.key()
                        + " = wrapped; QuorateBuilder.decorate needs no such setting");
            }
        }
        return all;
    }
}
