/** The log of the storage {@code memory}. Not for applications. */
package io.quorate.storage.memory.internal;
