package io.quorate.applications.starter;

import io.quorate.api.Replica;
import io.quorate.applications.Counter;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A task that runs on one node at a time. */
@Component
class Report {
    private final Replica<Counter> replica;

    Report(Replica<Counter> replica) {
        this.replica = replica;
    }

    // @start region=task
    @Scheduled(fixedDelay = 200)
    @SchedulerLock(name = "report")
    public void write() throws InterruptedException {
        System.out.println("report begins on " + replica.status().node());
        TimeUnit.SECONDS.sleep(1); // Stands for the work.
        long sum = replica.read(Counter::sum).join().orThrow();
        System.out.println("report ends on " + replica.status().node() + " with " + sum);
    }
    // @end region=task
}
