/** Reads and makes the certificates that name the nodes, administrators and clients of a cluster, for transports with TLS. */
package io.quorate.spi.tls;
