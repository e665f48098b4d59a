/** Tells clients and operators if the replica can serve, and if its state equals that of the others. */
package io.quorate.internal.health;
