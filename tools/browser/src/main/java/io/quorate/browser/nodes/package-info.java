/** Runs and disturbs the nodes of a cluster, in the simulator or on real sockets and files. */
package io.quorate.browser.nodes;
