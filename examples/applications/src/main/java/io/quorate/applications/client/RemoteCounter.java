package io.quorate.applications.client;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.applications.Counter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Adds numbers, and takes turns with the members in writing the report. */
@RestController
class RemoteCounter {
    private final Client<Counter> client;

    RemoteCounter(Client<Counter> client) {
        this.client = client;
    }

    @PostMapping("/add")
    public CompletableFuture<Long> add(@RequestParam("amount") long amount) {
        return client.propose(new Counter.Add(amount)).thenApply(Outcome::orThrow);
    }

    @Scheduled(fixedDelay = 200)
    @SchedulerLock(name = "report")
    public void report() throws InterruptedException {
        System.out.println("report begins on client");
        TimeUnit.SECONDS.sleep(1); // Stands for the work.
        long sum = client.query(new Counter.Sum()).join().orThrow();
        System.out.println("report ends on client with " + sum);
    }
}
