/**
 * Finds, reads and issues the certificates that name the nodes, administrators and clients of a cluster, for transports with TLS. Start at
 * {@code CredentialSource}.
 */
package io.quorate.spi.tls;
