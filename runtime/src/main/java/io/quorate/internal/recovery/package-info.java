/** Works on the directory of a stopped node: recovers a cluster from it, or restores a backup into it. */
package io.quorate.internal.recovery;
