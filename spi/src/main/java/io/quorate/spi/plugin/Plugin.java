package io.quorate.spi.plugin;

import com.google.inject.Binder;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Scopes;
import com.google.inject.spi.InjectionPoint;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.LogStorage;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.Transport;
import jakarta.inject.Provider;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * A module that a configuration file can name. {@link java.util.ServiceLoader} finds it. Its jar contains a
 * {@code reference.conf} with a section {@code quorate.<module>} that documents every setting. For instance:
 *
 * <pre>
 * public final class TapePlugin extends Plugin {
 *     public TapePlugin() {
 *         super(Role.STORAGE, "tape", SPI_VERSION, settings -> new TapeStorage(settings.directory("directory")));
 *     }
 * }
 * </pre>
 *
 * <p>A plugin can instead name a class whose constructor has {@code jakarta.inject.Inject}. Its parameters can be:
 *
 * <ul>
 *   <li>the {@link Settings} of the plugin;
 *   <li>the {@link io.quorate.api.NodeId} of the node, and the name of its cluster as {@code @Named("quorate.cluster") String};
 *   <li>the objects that the application provides to its builder, or binds in its injector;
 *   <li>for a protocol, the chosen {@link ElectionFactory}.
 * </ul>
 */
public abstract class Plugin {
    /** The version of this SPI. The runtime refuses a plugin that was built for another version. */
    public static final int SPI_VERSION = 1;

    /** The kinds of plugins. */
    public enum Role {
        /** Creates a {@link ProtocolFactory}. */
        PROTOCOL("protocol", ProtocolFactory.class),
        /** Creates an {@link ElectionFactory}. */
        LEADER_ELECTION("leader-election", ElectionFactory.class),
        /** Creates a {@link LogStorage}. */
        STORAGE("storage", LogStorage.class),
        /** Creates a {@link Transport}. */
        TRANSPORT("transport", Transport.class),
        /** Creates a {@link ReconfigurationPolicy}. */
        RECONFIGURATION("reconfiguration", ReconfigurationPolicy.class);

        private final String key;
        private final Class<?> type;

        Role(String key, Class<?> type) {
            this.key = key;
            this.type = type;
        }

        /**
         * Returns the key in the configuration file that names the plugin of this role.
         *
         * @return for instance {@code storage}
         */
        public String key() {
            return key;
        }
    }

    private final Role role;
    private final String name;
    private final int spiVersion;
    private final Function<Settings, Module> made;

    /**
     * Creates a plugin.
     *
     * @param role its role
     * @param name the name in the configuration file: lower-case letters, digits and dashes. It must be unique among the
     *     plugins of a role
     * @param spiVersion {@link #SPI_VERSION}, which the compiler copies into the class of the plugin
     * @param made creates the object of the role. Reads all settings at once, and does no I/O
     */
    protected Plugin(Role role, String name, int spiVersion, Function<Settings, ?> made) {
        this(role, name, settings -> ofObject(role.type, made.apply(settings)), spiVersion);
    }

    /**
     * Creates a plugin whose object Guice creates.
     *
     * @param role its role
     * @param name the name in the configuration file
     * @param spiVersion {@link #SPI_VERSION}
     * @param implementation a class of the role's type, or a {@link Provider} of it. Its constructor has {@code
     *     Inject}. Creating the object reads all settings, and does no I/O
     */
    protected Plugin(Role role, String name, int spiVersion, Class<?> implementation) {
        this(role, name, settings -> binder -> bindClass(binder, role.type, implementation), spiVersion);
    }

    private Plugin(Role role, String name, Function<Settings, Module> made, int spiVersion) {
        this.role = Objects.requireNonNull(role, "role");
        this.name = Objects.requireNonNull(name, "name");
        this.spiVersion = spiVersion;
        this.made = made;
    }

    /**
     * Creates a plugin that overrides {@link #module}.
     *
     * @param role its role
     * @param name the name in the configuration file
     * @param spiVersion {@link #SPI_VERSION}
     */
    protected Plugin(Role role, String name, int spiVersion) {
        this(role, name, spiVersion, settings -> {
            throw new IllegalStateException("the plugin " + name + " must override the method module");
        });
    }

    /**
     * Returns the role of this plugin.
     *
     * @return its role
     */
    public final Role role() {
        return role;
    }

    /**
     * Returns the name in the configuration file.
     *
     * @return for instance {@code file}
     */
    public final String name() {
        return name;
    }

    /**
     * Returns the name of the section with its settings.
     *
     * @return by default the role and the name, for instance {@code storage-file}
     */
    public String section() {
        return role.key() + "-" + name;
    }

    /**
     * Tells if this is a storage that keeps its data on the heap, and is empty at each start. The runtime then warns of
     * the risk, keeps the log short, and refuses a state in a database. Such a storage must forget everything: a
     * replica that remembers its identity without its votes could vote twice. Other roles ignore this method.
     *
     * @return false by default
     */
    public boolean forgetsAtRestart() {
        return false;
    }

    /**
     * Returns the SPI version for which it was built.
     *
     * @return the version from the constructor
     */
    public final int spiVersion() {
        return spiVersion;
    }

    /**
     * Binds the type of its role. Only a plugin that needs further bindings overrides this method. Each plugin has its own
     * injector, which also offers the objects that this class lists.
     *
     * @param settings the plugin's section, checked for unknown keys and merged with its {@code reference.conf}
     * @return a Guice module
     * @throws SettingException if a value is not valid
     * @throws com.typesafe.config.ConfigException if a value is missing or of the wrong type
     */
    public Module module(Settings settings) {
        return made.apply(settings);
    }

    @SuppressWarnings("unchecked") // Guice checks the class of the object that a provider returns.
    private static <T> void bindClass(Binder binder, Class<T> type, Class<?> implementation) {
        if (type.isAssignableFrom(implementation)) {
            binder.bind(type).to(implementation.asSubclass(type));
        } else if (Provider.class.isAssignableFrom(implementation)) {
            binder.bind(type).toProvider((Class<? extends Provider<T>>) implementation);
        } else {
            binder.addError("%s is neither a %s nor a Provider of one", implementation.getName(), type.getSimpleName());
        }
    }

    private static <T> Module ofObject(Class<T> type, Object object) {
        return binder -> {
            Provider<Injector> injector = binder.getProvider(Injector.class);
            binder.bind(type)
                    .toProvider(() -> {
                        if (object != null && !isInjected(object, injector.get())) {
                            injector.get().injectMembers(object);
                        }
                        return type.cast(object);
                    })
                    .in(Scopes.SINGLETON);
        };
    }

    /**
     * True if the injector of the application has made an object: its fields with {@code Inject} are set. Without such fields,
     * the sign is that its methods ask for something that only the application has.
     */
    private static boolean isInjected(Object object, Injector injector) {
        List<InjectionPoint> points = InjectionPoint.forInstanceMethodsAndFields(object.getClass()).stream()
                .filter(point -> !point.isOptional())
                .toList();
        List<Field> fields = points.stream()
                .map(InjectionPoint::getMember)
                .filter(Field.class::isInstance)
                .map(Field.class::cast)
                .toList();
        if (!fields.isEmpty()) {
            return fields.stream().allMatch(field -> isSet(field, object));
        }
        return points.stream()
                .flatMap(point -> point.getDependencies().stream())
                .anyMatch(wanted -> injector.getExistingBinding(wanted.getKey()) == null);
    }

    private static boolean isSet(Field field, Object owner) {
        if (!field.trySetAccessible()) {
            Class<?> type = field.getDeclaringClass();
            if (type.getModule().isOpen(type.getPackageName(), Injector.class.getModule())) {
                return false; // Only Guice may use the field.
            }
            throw new IllegalArgumentException(type.getName() + " has fields with @Inject, but its package is not open."
                    + " Add this line to the module-info.java of " + type.getModule() + ": opens "
                    + type.getPackageName() + ";");
        }
        try {
            return field.get(owner) != null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be read", e);
        }
    }
}
