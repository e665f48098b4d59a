/**
 * Optional helpers for authors of plugins, above all of protocols and elections. They are pure: no threads, no clock, no I/O.
 *
 * <p>A plugin does not need {@link IndexDeque}, {@link ShortLists} or {@link Nearest}. They are public so that the
 * other packages of Quorate can share them.
 */
package io.quorate.spi.support;
