/**
 * Coordination inside your own service: locks, leadership for a task, counters and maps, on replicas that run in the
 * service itself. {@link io.quorate.coordination.Coordination} is the entry point.
 */
package io.quorate.coordination;
