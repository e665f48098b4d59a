package io.quorate.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.client.Clients;
import io.quorate.spi.plugin.SettingException;
import io.quorate.spi.plugin.Settings;
import io.quorate.spi.support.Nearest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/** Reads and checks the properties {@code quorate.client.*}. */
final class ClientSettings {
    /** The known settings below {@code quorate}, with their defaults. */
    static final ConfigObject DEFAULTS =
            ConfigFactory.parseResources(ClientSettings.class, "client.conf").root();

    private static final String SECTION = "client";
    private static final String ADDRESSES = "client.addresses";
    private static final String TLS = "client.tls.directory";
    private static final String DEADLINE = "client.deadline";
    private static final List<String> KEYS = List.of(ADDRESSES, TLS, DEADLINE);
    private static final String MISTYPED_ADDRESSES = "clients.addresses";

    private static final Pattern NUMBER = Pattern.compile("[-+.0-9eE]+");
    private static final Pattern EMPTY = Pattern.compile("[\\s\\h\"']*");
    private static final Logger LOG = LoggerFactory.getLogger(ClientSettings.class);

    private final Config given;
    private final List<Problem> problems = new ArrayList<>();

    private ClientSettings(Config given) {
        this.given = given;
    }

    /** True if the settings below {@code quorate} are meant for a client, even if they are wrong. */
    static boolean arePresent(ConfigObject settings) {
        return settings.containsKey(SECTION) || settings.toConfig().hasPath(MISTYPED_ADDRESSES);
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigurationException if a setting is unknown, invalid, or one of a member; lists all problems
     */
    static Clients read(Environment environment) {
        return new ClientSettings(
                        EnvironmentSettings.read(environment, DEFAULTS).getConfig("quorate"))
                .clients();
    }

    private Clients clients() {
        checkNames();
        throwProblems();
        Settings settings = new Settings(given.withFallback(DEFAULTS));
        var nodes = value(
                ADDRESSES,
                () -> Clients.to(settings.config().getStringList(ADDRESSES).toArray(String[]::new)));
        var deadline = value(DEADLINE, () -> settings.time(DEADLINE, Duration.ofMillis(10), Duration.ofHours(1)));
        var directory = value(TLS, () -> hasDirectory() ? settings.directory(TLS) : null);
        throwProblems();
        warnOfMissingUnit(settings.config().getString(DEADLINE).strip());
        Clients clients = nodes.orElseThrow().deadline(deadline.orElseThrow());
        return directory.map(clients::tls).orElse(clients);
    }

    /** An empty setting counts as none, as on a member. */
    private boolean hasDirectory() {
        return given.hasPath(TLS) && !EMPTY.matcher(given.getString(TLS)).matches();
    }

    private static void warnOfMissingUnit(String deadline) {
        if (NUMBER.matcher(deadline).matches()) {
            LOG.warn(
                    "quorate.{}: {} has no unit, so it means milliseconds; write {}ms, or {}s",
                    DEADLINE,
                    deadline,
                    deadline,
                    deadline);
        }
    }

    private void checkNames() {
        Set<String> names = new TreeSet<>();
        given.entrySet().forEach(setting -> names.add(setting.getKey()));
        KEYS.forEach(names::remove);
        List<String> ofMember = new ArrayList<>();
        for (String name : names) {
            if (name.equals(SECTION) || name.startsWith(SECTION + ".") || name.equals(MISTYPED_ADDRESSES)) {
                problem(name, "unknown setting" + advice(name));
            } else {
                ofMember.add(name);
            }
        }
        if (!ofMember.isEmpty() && KEYS.stream().anyMatch(given::hasPath)) {
            problem(
                    ofMember.get(0),
                    "quorate.client makes this application a client, which has no other settings. Remove either"
                            + " quorate.client or the settings of a member: " + String.join(", ", ofMember));
        }
    }

    private static String advice(String name) {
        return Nearest.question(name, KEYS)
                .orElse("; a client has " + String.join(", ", KEYS)
                        + ", and a member admits clients with clients.allow");
    }

    private <T> Optional<T> value(String key, Supplier<T> read) {
        try {
            return Optional.ofNullable(read.get());
        } catch (SettingException | IllegalArgumentException e) {
            problem(key, e.getMessage().replace(key + ": ", ""));
        } catch (ConfigException e) {
            problem(key, e.getMessage().replace(e.origin().description() + ": ", ""));
        }
        return Optional.empty();
    }

    private void problem(String key, String text) {
        Optional<ConfigValue> value = given.hasPath(key) ? Optional.of(given.getValue(key)) : Optional.empty();
        problems.add(new Problem(
                "quorate." + key, text, value.map(found -> found.origin().description())));
    }

    private void throwProblems() {
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }
}
