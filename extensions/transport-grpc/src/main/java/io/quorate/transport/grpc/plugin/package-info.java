/** Makes the transport {@code grpc} available in configuration files. */
package io.quorate.transport.grpc.plugin;
