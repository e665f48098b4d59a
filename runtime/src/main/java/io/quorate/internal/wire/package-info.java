/** The frames between replicas, and the messages of the runtime in them. */
package io.quorate.internal.wire;
