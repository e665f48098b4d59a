/** The log of this replica, in memory and on disk. */
package io.quorate.internal.log;
