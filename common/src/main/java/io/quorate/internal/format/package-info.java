/**
 * Generates the formats of commands, results and snapshots from the classes of an application. Start with {@code Application}.
 *
 * <h2>Snapshots</h2>
 *
 * <p>A snapshot has two kinds of bytes:
 *
 * <ul>
 *   <li>The <em>blocks</em> contain the values of the state's fields, with a copy for each place of a shared value. Equal states
 *       have equal blocks, so replicas compare them. {@code StateFormat} writes them, and {@code StateLoader} reads them.
 *   <li>The <em>notes</em> say which places hold one object, and which {@code Flavour} a nested collection has. Replicas do not
 *       compare them, and a state that needs none has none. {@code Tracker} collects them, and {@code Restorer} applies them.
 *       {@code Notes} defines the bytes for one state, {@code NotesSection} those for a whole snapshot, and {@code NotesPlace}
 *       their position.
 * </ul>
 *
 * <h2>Plain classes</h2>
 *
 * <p>A reference to a mutable object of a {@code PlainClass} is a number in the blocks ({@code ObjectNumbers}). The objects
 * follow in sections of their own, so neither a cycle nor a long chain needs recursion. {@code ObjectLoader} fills sets and maps
 * last, when their keys are complete.
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 *   <li>A node warns if a snapshot is larger than its heap, but a smaller one can be too large to load as well. A JVM
 *       that exits on a full heap ends before the load can name this cause.
 *   <li>A replica drops its state before it loads a snapshot. It needs room for two states only if the state is
 *       closeable and has a custom format.
 *   <li>In a part beside a database, a nested collection subclass with its own methods or fields only causes a warning.
 *   <li>A library's sorted collection, such as Guava's immutable sorted map, has a comparator even for the natural
 *       order, so copy it into a JDK collection: call {@code putAll} on an empty {@code TreeMap}.
 *   <li>A {@code ByteBuffer} in the state keeps all its bytes, its position, limit, mark and byte order. In a command
 *       or a result, it carries only the bytes between its position and its limit.
 *   <li>A local query returns a collection of Guava, PCollections, Vavr, Eclipse Collections or kotlinx without a copy
 *       if it is immutable and has immutable items.
 * </ul>
 */
package io.quorate.internal.format;
