/**
 * The frames between replicas, and the messages of the runtime in them.
 *
 * <p>Each frame contains its cluster (the name and the first directories), group, epoch, channel and the number of
 * durable writes. It also contains its format and the newest format that its sender knows. Two releases use the newest
 * format that both know ({@code Release}). A node skips messages of an unknown kind.
 */
package io.quorate.internal.wire;
