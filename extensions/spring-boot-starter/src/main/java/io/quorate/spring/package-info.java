/**
 * The starter for Spring Boot 3.5 and 4. Applications call nothing here; they may exclude an auto-configuration.
 *
 * <p>{@link io.quorate.spring.ReplicaAutoConfiguration} creates the replica, or {@link
 * io.quorate.spring.ClientAutoConfiguration} a remote client. The other auto-configurations, and the metrics of {@code
 * quorate-metrics-micrometer}, use only the beans of the types {@link io.quorate.api.Replica} and {@link
 * io.quorate.api.Client}, whoever has defined them.
 */
package io.quorate.spring;
