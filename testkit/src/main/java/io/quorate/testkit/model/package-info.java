/** Lets an executable model of a protocol watch each step of a real core, and computes quorums for the oracles. */
package io.quorate.testkit.model;
