/**
 * Describes the types of an application, and finds the edits with which a release would misread stored data.
 *
 * <p>The formats store only numbers and positions, and the names of the state's fields. A {@code Shape} adds what they
 * mean: a list of elements, each with the path under which it is stored, its name, its version and its type. Names matter
 * only to tell a move from a rename: a name that is now at another path has moved.
 *
 * <p>A directory remembers the union of all releases that it has run, and of those that other members have told it, so a
 * number keeps its meaning after its class is gone. {@code ShapeEdits} compares a release with such a shape. The package
 * {@code join} decides when.
 *
 * <h2>Format</h2>
 *
 * <p>Directories, backups, messages and the files of applications' tests contain the same UTF-8 text:
 *
 * <pre>
 * quorate types 1
 * class 1 Deposit v1 record
 * result 1.result result v1 Receipt#20
 * component 1.1 account v1 String
 * component 1.2 tags v2 List#list&lt;String&gt;
 * state state state v2 fields
 * field state.fees fees v2 long
 * initial state.fees.initial 70e1c9a4 v1 527d5351
 * field state.desks desks v1 ArrayDeque#list&lt;String&gt;
 * initial state.desks.initial 70e1c9a4 v1 0c1f22b7
 * initial state.desks.initial-order 70e1c9a4 v1 e4a90d13
 * initial state-code 1b6f03e8 v1 -
 * part 100 part v1 part
 * class 100/1 Acquire v1 record
 * accepted 9f3a01c2
 * ran 5b1e77d0
 * </pre>
 *
 * <p>In a type, only the text after {@code #} is compared. A line {@code accepted} is a change that the release accepts, and
 * a line {@code ran} is the fingerprint of a release that the directory has run.
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 *   <li>The code that accepts an edit of an initial value accepts any initial value of that field.
 *   <li>If an initial value comes from a setting or a clock, restarting with a different value only logs a warning. If
 *       you have also edited a class that creates the empty state, that start may need {@code accepting}. The
 *       build-time check refuses every change to an initial value.
 *   <li>A remote client's future fails if two set elements, or two map keys, of its result differ only in components
 *       that the client lacks.
 * </ul>
 */
package io.quorate.internal.shape;
