/** Makes the storage {@code memory} available in configuration files. */
package io.quorate.storage.memory.plugin;
