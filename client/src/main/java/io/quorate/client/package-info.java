/** Connects a process that is no member to a cluster. Begin with {@link io.quorate.client.Clients}. */
package io.quorate.client;
