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
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>In a list of rights or addresses, {@code null} is skipped. The values {@code 1M} for a duration,
 *       {@code 5.000ms} and {@code 100Mb} are ambiguous, and are refused.
 *   <li>Lines may end with LF, CRLF or CR. A file that contains a zero byte or Ctrl-Z is refused. Bytes that are not
 *       UTF-8, such as an umlaut in Windows-1252, do no harm in a comment. In a value, they are read as U+FFFD and get
 *       a warning, and a new directory with such a name is refused.
 *   <li>The size after resolving references is not limited, so references that double a value on each line, as in
 *       {@code b = ${a}${a}}, can fill the heap.
 *   <li>A setting comes from the first of these places that has it: the node's configuration, the
 *       {@code reference.conf} of a jar that registers no plugin, that of a jar that registers a plugin, and Quorate's
 *       own modules. Jars of the same rank count in class path order. In a fat jar with concatenated files, the later
 *       file wins, but Quorate's own defaults never do. References in a {@code reference.conf} see only the section
 *       {@code quorate}, and no environment variables.
 * </ul>
 */
package io.quorate.internal.config;
