/**
 * Virtual time, threads and clocks for the simulator, and the trace of a run. Not published: these types may change in
 * any release.
 *
 * <p>Begin with {@link io.quorate.testkit.internal.engine.SimScheduler}, which runs all events in one real thread, in an
 * order that depends only on the seed. Within a {@link io.quorate.testkit.internal.engine.SlowTask}, virtual time
 * passes. This package uses no other package of the testkit.
 */
package io.quorate.testkit.internal.engine;
