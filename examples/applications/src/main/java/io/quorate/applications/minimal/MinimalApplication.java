package io.quorate.applications.minimal;

import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Prints the status of its replica and ends. It needs none of the optional libraries of the starter. */
@SpringBootApplication
public class MinimalApplication {
    static final class Empty {}

    @Bean
    StateMachine<Empty> machine() {
        return StateMachine.of(Empty::new);
    }

    @Bean
    ApplicationRunner status(Replica<Empty> replica) {
        return arguments -> System.out.println("started " + replica.status().node());
    }

    public static void main(String[] args) {
        SpringApplication.run(MinimalApplication.class, args).close();
    }
}
