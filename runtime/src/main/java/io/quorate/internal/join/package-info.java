/** Forms a cluster from empty directories, and decides which start of a directory may take part. */
package io.quorate.internal.join;
