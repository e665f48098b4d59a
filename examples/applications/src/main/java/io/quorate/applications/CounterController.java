package io.quorate.applications;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Answers HTTP requests. Clients can use any node. */
@RestController
public record CounterController(Replica<Counter> replica) {
    @PostMapping("/add")
    CompletableFuture<Long> add(@RequestParam("amount") long amount) {
        return replica.propose(new Counter.Add(amount)).thenApply(Outcome::orThrow);
    }

    @GetMapping("/sum")
    CompletableFuture<Long> sum() {
        return replica.read(Counter::sum).thenApply(Outcome::orThrow);
    }

    /** Answers when the counter has reached a sum. */
    @GetMapping("/await")
    CompletableFuture<Long> await(@RequestParam("sum") long sum) {
        return replica.await(counter -> Optional.of(counter.sum()).filter(present -> present >= sum));
    }
}
