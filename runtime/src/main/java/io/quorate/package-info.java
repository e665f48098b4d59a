/**
 * The library's entry point: {@link io.quorate.Quorate} starts a replica from a configuration file.
 *
 * <p>Applications and plugins use this package, {@code io.quorate.api} and {@code io.quorate.spi}. Types under
 * {@code io.quorate.internal} may change in any release, except {@code AdminClient} and {@code ChangeRequest}.
 */
package io.quorate;
