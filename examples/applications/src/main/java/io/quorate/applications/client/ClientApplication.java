package io.quorate.applications.client;

import io.quorate.api.StateMachine;
import io.quorate.applications.Counter;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Uses the counter without being a member. Its settings are in client.yaml. */
@SpringBootApplication
@EnableScheduling
public class ClientApplication {
    /** The starter makes a {@code Client<Counter>} of this bean. */
    @Bean
    StateMachine<Counter> machine() {
        return Counter.MACHINE;
    }

    public static void main(String[] args) {
        new SpringApplicationBuilder(ClientApplication.class)
                .properties("spring.config.name=client")
                .run(args);
    }
}
