/** Bounds-checked reading and writing of messages and records, on Kryo's {@code Input} and {@code Output}. */
package io.quorate.spi.wire;
