/**
 * Finds, reads and issues the certificates that name the nodes, administrators and clients of a cluster, for transports with TLS. Start at
 * {@code CredentialSource}.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>If the groups on one port trust different CAs, connecting to a group that the process does not run can fail
 *       with a certificate error. {@code recover} then cannot tell that the member has stopped, and needs
 *       {@code --force}.
 * </ul>
 */
package io.quorate.spi.tls;
