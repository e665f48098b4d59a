/**
 * The starter for Spring Boot 3.5 and 4. Applications call nothing here; they may exclude an auto-configuration.
 *
 * <p>{@link io.quorate.spring.ReplicaAutoConfiguration} creates the replica, or {@link
 * io.quorate.spring.ClientAutoConfiguration} a remote client. The other auto-configurations, and the metrics of {@code
 * quorate-metrics-micrometer}, use only the beans of the types {@link io.quorate.api.Replica} and {@link
 * io.quorate.api.Client}, whoever has defined them.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>The starter ignores environment variables and system properties that resemble no setting, such as
 *       {@code QUORATE_VERSION}. A near miss, such as {@code QUORATE_TLS_DIRECTORY}, still aborts startup.
 *   <li>A property source that cannot list its names, as is usual for a secret store, is asked for each known setting.
 *       It can override an entry of {@code members} or {@code clients.allow}, but the entry's name must appear in
 *       another source.
 *   <li>The probes get the state through Spring Boot's {@code ApplicationAvailability}. If you replace that bean, add
 *       the replica yourself.
 *   <li>If the application has both a {@code Client} bean and a member's settings, the starter still starts a replica,
 *       and keeps the locks there.
 * </ul>
 */
package io.quorate.spring;
