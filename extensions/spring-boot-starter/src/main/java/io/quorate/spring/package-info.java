/**
 * The starter for Spring Boot 3.5 and 4. Applications call nothing here; they may exclude an auto-configuration.
 *
 * <p>{@link io.quorate.spring.ReplicaAutoConfiguration} creates the replica. The other auto-configurations, and the
 * metrics of {@code quorate-metrics-micrometer}, use only the beans of the type {@link io.quorate.api.Replica}, whoever
 * has defined them.
 */
package io.quorate.spring;
