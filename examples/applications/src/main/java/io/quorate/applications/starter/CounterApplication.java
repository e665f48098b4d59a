package io.quorate.applications;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** A replicated counter with a REST interface. */
@SpringBootApplication
public class CounterApplication {
    /** The replicated state. */
    static final class Counter {
        private long sum;
    }

    /** Adds a number and returns the sum. */
    record Add(long amount) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return counter.sum += amount;
        }
    }

    /** Starts the replica of this node with the section {@code quorate} of application.yaml. Spring closes it. */
    @Bean
    Replica<Counter> replica(Environment environment) {
        Map<String, Object> settings = Binder.get(environment)
                .bind("quorate", Bindable.mapOf(String.class, Object.class))
                .get();
        return Quorate.start(
                ConfigFactory.parseMap(Map.of("quorate", settings), "application.yaml"),
                StateMachine.of(Counter::new).command(1, Add.class));
    }

    /** Answers HTTP requests. Clients can use any node. */
    @RestController
    record CounterController(Replica<Counter> replica) {
        @PostMapping("/add")
        CompletableFuture<Long> add(@RequestParam("amount") long amount) {
            return replica.propose(new Add(amount)).thenApply(Outcome::orThrow);
        }

        @GetMapping("/sum")
        CompletableFuture<Long> sum() {
            return replica.read(counter -> counter.sum).thenApply(Outcome::orThrow);
        }
    }

    /** Starts the application. */
    public static void main(String[] args) {
        SpringApplication.run(CounterApplication.class, args);
    }
}
