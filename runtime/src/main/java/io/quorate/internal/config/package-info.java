/**
 * Starts a replica from a configuration file. {@link io.quorate.Quorate} is the entry point.
 *
 * <pre>
 *   file -> ConfigurationFiles (ConfigurationText, FileParser) -> Spellings
 *        -> KeyCheck (against the reference.conf of every jar) -> DoubtfulValues
 *        -> SectionReader (ReplicaSection, MembershipSection, plugins)
 *        -> Wiring (one Guice injector per plugin) -> LocalReplica
 * </pre>
 *
 * <p>An application uses a {@code ReplicaBuilder} through {@code Quorate} or {@code QuorateBuilder}. For
 * each start, the builder creates a {@code PartsFactory}, which runs these steps. {@code PartChoice} prefers the application's
 * {@code Overrides} to the plugins in the file. With {@code QuorateModule}, {@code HostBindings} finds them in its injector.
 *
 * <p>A setting of the runtime, such as {@code snapshots.entries}, goes from {@code ReplicaSection.read} into
 * {@code ReplicaSettings}, and {@code ReplicaAssembly} gives it to its part. The settings of a plugin go to
 * {@code Plugin.module} instead.
 *
 * <p>All mistakes in a configuration are collected as {@link io.quorate.api.Problem}s and reported together.
 * Only this package, the entry point and the packages of plugins use HOCON and Guice.
 */
package io.quorate.internal.config;
