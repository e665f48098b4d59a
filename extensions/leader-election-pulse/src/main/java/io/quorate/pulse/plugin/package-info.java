/** The plugin of the election {@code pulse}. */
package io.quorate.pulse.plugin;
