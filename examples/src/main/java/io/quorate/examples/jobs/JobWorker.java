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
import java.util.concurrent.locks.LockSupport;

/** Does jobs in a process of its own. If it dies, its loan ends, and another worker gets the job. */
public final class JobWorker {
    private static final int LOAN_SECONDS = 3;

    private JobWorker() {}

    /** Works until the process ends. The arguments are addresses of nodes; one is enough. */
    public static void main(String... addresses) {
        try (Client<JobService> jobs = Clients.to(addresses).connect(JobService.MACHINE)) {
            System.out.println("waiting for jobs");
            while (true) {
                awaitJob(jobs);
                Optional<Job> job = propose(jobs, new Claim(LOAN_SECONDS), Optional.empty());
                if (job.isPresent()) {
                    System.out.println("began: " + job.get().text());
                    System.out.println((work(jobs, job.get()) ? "finished: " : "gave up: ")
                            + job.get().text());
                }
            }
        }
    }

    private static void awaitJob(Client<JobService> jobs) {
        try {
            jobs.watch(new FreeJob()).join(); // Wakes all idle workers. The claim decides between them.
        } catch (CompletionException e) { // For instance after a restore.
            System.out.println(e.getCause().getMessage());
            LockSupport.parkNanos(1_000_000_000);
        }
    }

    private static boolean work(Client<JobService> jobs, Job job) {
        for (int words = job.text().split(" ", -1).length; words > 0; words--) {
            LockSupport.parkNanos(500_000_000); // Stands for a step of the work.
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
