/** The replicated state: applies decided entries to the state machine, equally on all replicas. */
package io.quorate.internal.state;
