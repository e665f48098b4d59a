/** Reads and makes the certificates that name the nodes and administrators of a cluster, for transports with TLS. */
package io.quorate.spi.tls;
