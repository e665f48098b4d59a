/** Takes, keeps and installs snapshots. */
package io.quorate.internal.snapshot;
