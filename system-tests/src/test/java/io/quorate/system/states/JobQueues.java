package io.quorate.system.states;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** A priority queue of jobs for each topic. The jobs have a mapping, and are counted by an enum. */
final class JobQueues {
    enum Priority {
        LOW,
        NORMAL,
        HIGH,
        URGENT,
        CRITICAL
    }

    static final class Job implements Comparable<Job> {
        final Priority priority;

        Job(Priority priority) {
            this.priority = priority;
        }

        @Override
        public int compareTo(Job other) {
            return priority.compareTo(other.priority);
        }
    }

    enum Flaw {
        NONE,
        COMPARATOR,
        HASH_MAP
    }

    final TreeMap<String, PriorityQueue<Job>> byTopic = new TreeMap<>();
    String summary = "";

    record Submit(String topic, Flaw flaw) implements Command<JobQueues, Void> {
        @Override
        public Void apply(JobQueues state, Context context) {
            Comparator<Job> order = flaw == Flaw.COMPARATOR ? Comparator.comparing(job -> job.priority) : null;
            for (Priority priority : Priority.values()) {
                state.byTopic
                        .computeIfAbsent(topic, any -> new PriorityQueue<>(order))
                        .add(new Job(priority));
            }
            return null;
        }
    }

    record Summarize(Flaw flaw) implements Command<JobQueues, Void> {
        @Override
        public Void apply(JobQueues state, Context context) {
            Map<Priority, Integer> counts = flaw == Flaw.HASH_MAP ? new HashMap<>() : new TreeMap<>();
            state.byTopic.values().forEach(jobs -> jobs.forEach(job -> counts.merge(job.priority, 1, Integer::sum)));
            state.summary = counts.toString();
            return null;
        }
    }

    static Program<JobQueues> with(Flaw flaw) {
        return new Program<>(
                () -> StateMachine.of(JobQueues::new)
                        .command(1, Submit.class)
                        .command(2, Summarize.class)
                        .value(3, Priority.class)
                        .value(4, Flaw.class)
                        .value(5, Job.class, Priority.class, job -> job.priority, Job::new),
                List.of(new Summarize(flaw), new Submit("secret", flaw)));
    }
}
