/** Generates the formats of commands, results and snapshots from the classes of an application. */
package io.quorate.internal.format;
