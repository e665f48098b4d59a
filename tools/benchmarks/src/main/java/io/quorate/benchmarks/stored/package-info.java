/**
 * Measures replicas whose state is in an embedded database. {@link io.quorate.benchmarks.stored.StoredTrial} has the
 * steps, and each replica is a {@code StoredNode} in a process of its own. {@link io.quorate.benchmarks.stored.BusyTrial}
 * puts long reports and an overload on the same cluster. {@link io.quorate.benchmarks.stored.AgingTrial} looks for
 * costs that grow with the number of past commands.
 */
package io.quorate.benchmarks.stored;
