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
 */
package io.quorate.internal.format;
