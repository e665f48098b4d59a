package io.quorate.applications.starter;

import io.quorate.api.StateMachine;
import io.quorate.applications.Counter;
import io.quorate.applications.CounterController;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A replicated counter with a REST interface. */
@SpringBootApplication
@EnableScheduling
@Import(CounterController.class)
public class CounterApplication {
    // @start region=bean
    /** The starter makes a {@code Replica<Counter>} of this bean. */
    @Bean
    StateMachine<Counter> machine() {
        return Counter.MACHINE;
    }
    // @end region=bean

    public static void main(String[] args) {
        SpringApplication.run(CounterApplication.class, args);
    }
}
