/**
 * The reference that every run measures beside the candidates. It only sends over TCP, writes, calls fdatasync and
 * waits for a majority. It has no consensus protocol, no recovery and no election. Its figures show the limit of this
 * machine at this time.
 */
package io.quorate.benchmarks.ideal;
