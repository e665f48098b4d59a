/** What a replica starts with: its settings, its plugins, and the content of its directory. */
package io.quorate.internal.setup;
