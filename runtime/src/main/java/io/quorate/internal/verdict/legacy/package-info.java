/**
 * The rule of release 0.3.0, for the entries before the marker. Old logs and clusters with a node of that release need it.
 * Only {@code Judgement} may refer to this package.
 *
 * <ol>
 *   <li>Every replica applies each decided entry. If that throws, it reports the entry to all members, and undoes it.
 *   <li>The verdict is <em>applied</em> if any member has applied the entry. It is <em>failed</em> if the leader and a majority of the
 *       voters have thrown, and so has the origin of every entry from this one to the end of the log. These are all who could have
 *       acknowledged the entry, or anything that builds on it.
 *   <li>An origin that closes or is degraded says which results it has given. One that has crashed cannot, and the cluster waits until an
 *       operator waives its report.
 *   <li>A replica that lags applies an entry only when it would know a verdict on it. The state counts the skipped entries, and each
 *       verdict has its ordinal. A replica whose count is too low has applied a failed entry, and is degraded.
 * </ol>
 */
package io.quorate.internal.verdict.legacy;
