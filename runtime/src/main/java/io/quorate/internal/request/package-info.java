/** The proposals and reads of clients: on the replica that the client uses, and on the leader that serves them. */
package io.quorate.internal.request;
