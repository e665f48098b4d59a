package io.quorate.examples.jobs;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.client.Clients;
import io.quorate.examples.jobs.JobService.Claim;
import io.quorate.examples.jobs.JobService.Done;
import io.quorate.examples.jobs.JobService.FreeJob;
import io.quorate.examples.jobs.JobService.Job;
import io.quorate.examples.jobs.JobService.Renew;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Does jobs in a process of its own. If it dies, its loan ends, and another worker gets the job. */
public final class JobWorker {
    private static final int LOAN_SECONDS = 3;

    private JobWorker() {}

    /** Works until the process ends or the thread is interrupted. The arguments are addresses of nodes; one is enough. */
    public static void main(String... addresses) {
        try (Client<JobService> jobs = Clients.to(addresses).connect(JobService.MACHINE)) {
            System.out.println("waiting for jobs");
            while (true) {
                try {
                    takeJob(jobs);
                } catch (CompletionException e) { // For instance, a watch fails after a restore.
                    System.out.println(e.getCause().getMessage());
                    Thread.sleep(1_000);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void takeJob(Client<JobService> jobs) throws InterruptedException {
        jobs.watch(new FreeJob()).join(); // Wakes all idle workers. The claim decides between them.
        var outcome = jobs.propose(new Claim(LOAN_SECONDS)).join();
        if (outcome instanceof Outcome.Decided<Optional<Job>> claim
                && claim.result().isPresent()) {
            run(jobs, claim.result().get());
        }
    }

    private static void run(Client<JobService> jobs, Job job) throws InterruptedException {
        System.out.println("began: " + job.text());
        System.out.println((work(jobs, job) ? "finished: " : "gave up: ") + job.text());
    }

    private static boolean work(Client<JobService> jobs, Job job) throws InterruptedException {
        for (int words = job.text().split(" ", -1).length; words > 0; words--) {
            Thread.sleep(500); // Stands for a step of the work.
            if (propose(jobs, new Renew(job.token(), LOAN_SECONDS), Optional.empty())
                    .isEmpty()) {
                return false;
            }
        }
        return propose(jobs, new Done(job.token()), false); // Only the newest token can finish a job.
    }

    /** The client retries until its deadline. After that, the worker gives up, and any loan ends by itself. */
    private static <R> R propose(Client<JobService> jobs, Command<JobService, R> command, R otherwise) {
        return jobs.propose(command).join() instanceof Outcome.Decided<R> decided ? decided.result() : otherwise;
    }
}
