/** A service that lends jobs to workers, on one page, and a worker that is a remote client. */
package io.quorate.examples.jobs;
