/** Passes the metrics of a replica to Micrometer. */
package io.quorate.micrometer;
