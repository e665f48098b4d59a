package io.quorate.applications.plain;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.applications.Counter;
import io.quorate.applications.CounterController;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The same counter without the starter. Its way of reading the settings has limits:
 *
 * <ul>
 *   <li>An environment variable cannot set a name with a dash. Write a placeholder in the file instead.
 *   <li>The rights of a client must be one text with commas, and no list.
 * </ul>
 */
@SpringBootApplication
@Import(CounterController.class)
public class PlainApplication {
    /** Starts the replica of this node with the section {@code quorate} of application.yaml. Spring closes it. */
    @Bean
    Replica<Counter> replica(Environment environment) {
        Map<String, Object> settings = Binder.get(environment)
                .bind("quorate", Bindable.mapOf(String.class, Object.class))
                .get();
        return Quorate.start(ConfigFactory.parseMap(Map.of("quorate", settings), "application.yaml"), Counter.MACHINE);
    }

    public static void main(String[] args) {
        SpringApplication.run(PlainApplication.class, args);
    }
}
