package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.api.Replica;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Plugin;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.FileSettings;
import io.quorate.testkit.ForwardingTransport;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

class BeanPluginsTest extends StarterCase {
    interface Robot {
        LogStorage load();
    }

    record Tape(Robot robot) implements Provider<LogStorage> {
        @Inject
        Tape {}

        @Override
        public LogStorage get() {
            return robot.load();
        }
    }

    static final class TapePlugin extends Plugin {
        TapePlugin() {
            super(Role.STORAGE, "tape", SPI_VERSION, Tape.class);
        }
    }

    record Events(List<String> all) {}

    record LibraryRobot(LogStorage load, Events events) implements Robot, AutoCloseable {
        @Override
        public void close() {
            events.all.add("robot closed");
        }
    }

    static class Decorators {
        @Bean
        @Order(2)
        UnaryOperator<Transport> outer(Events events) {
            return traced("outer", events);
        }

        @Bean
        @Order(1)
        UnaryOperator<Transport> inner(Events events) {
            return traced("inner", events);
        }

        @Bean
        UnaryOperator<String> unrelated() {
            return String::strip;
        }

        private static UnaryOperator<Transport> traced(String name, Events events) {
            return plain -> new ForwardingTransport(plain) {
                @Override
                public void close() {
                    events.all.add(name + " closed");
                    super.close();
                }
            };
        }
    }

    private final Events events = new Events(new CopyOnWriteArrayList<>());

    private LogStorage storage() {
        return new FileLogStorage(new FileSettings(directory.resolve("tape"), 1 << 20, 0, false));
    }

    @Test
    void aPluginIsABeanAndInjectsBeansThatOutliveTheReplica() {
        withStarter()
                .withUserConfiguration(Machine.class, Decorators.class)
                .withBean(Events.class, () -> events)
                .withBean(TapePlugin.class)
                .withBean(LibraryRobot.class, () -> new LibraryRobot(storage(), events))
                .withPropertyValues("quorate.storage=tape")
                .run(context -> awaitService(context.getBean(Replica.class)));

        assertThat(events.all).containsExactly("outer closed", "inner closed", "robot closed");
    }

    @Test
    void aBeanReplacesAPart() {
        withStarter()
                .withUserConfiguration(Machine.class)
                .withBean(LogStorage.class, this::storage, bean -> bean.setDestroyMethodName(""))
                .run(context -> awaitService(context.getBean(Replica.class)));

        assertThat(directory.toFile().list()).containsExactly("tape");
    }

    @Test
    void theReplicaStartsFromTheBuilderOfTheApplication() {
        withStarter()
                .withUserConfiguration(Machine.class)
                .withBean(QuorateBuilder.class, () -> Quorate.builder().replace(LogStorage.class, this::storage))
                .run(context -> awaitService(context.getBean(Replica.class)));

        assertThat(directory.toFile().list()).containsExactly("tape");
    }
}
