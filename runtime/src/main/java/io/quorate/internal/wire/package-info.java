/**
 * The frames between replicas, and the messages of the runtime in them.
 *
 * <p>Each frame contains its cluster (the name and the first directories), group, epoch, channel and the number of
 * durable writes. It also contains its format and the newest format that its sender knows. Two releases can share a
 * cluster if they have a format in common ({@code Release}). A node skips messages of an unknown kind.
 */
package io.quorate.internal.wire;
