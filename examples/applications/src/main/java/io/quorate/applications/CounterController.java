package io.quorate.applications;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Answers HTTP requests. Clients can use any node. */
@RestController
public record CounterController(Replica<Counter> replica) {
    @PostMapping("/add")
    public CompletableFuture<Long> add(@RequestParam("amount") long amount) {
        return replica.propose(new Counter.Add(amount)).thenApply(this::resultOf);
    }

    @GetMapping("/sum")
    CompletableFuture<Long> sum() {
        return replica.read(Counter::sum).thenApply(this::resultOf);
    }

    /** Answers when the counter has reached a sum. Without a quorum, the wait falls silent, and Spring's request timeout answers 503. */
    @GetMapping("/await")
    CompletableFuture<Long> await(@RequestParam("sum") long sum) {
        return replica.await(counter -> Optional.of(counter.sum()).filter(present -> present >= sum));
    }

    /** Status 503 means that nothing was applied, so the caller may retry on any node. */
    private long resultOf(Outcome<Long> outcome) {
        boolean needsOtherNode = outcome instanceof Outcome.Dropped && !replica.status().canServe();
        if (outcome instanceof Outcome.Unknown) {
            throw new ResponseStatusException(HttpStatus.GATEWAY_TIMEOUT, outcome.toString());
        } else if (outcome.isRetryable() || needsOtherNode) {
            throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, outcome.toString());
        }
        return outcome.orThrow();
    }
}
