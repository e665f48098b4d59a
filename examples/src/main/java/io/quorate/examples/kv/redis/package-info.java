/**
 * Translates the Redis protocol into calls of a replica.
 *
 * <pre>{@code
 *   client -> RequestDecoder -> RedisConnection -- CommandTable --> a Call
 *                               |  Local, Pairs: answered at once
 *                               |  Replicated: replica.propose, or replica.read
 *                               |  Exec: one replica.propose for the calls that a Transaction has queued
 *   client <- RedisEncoder <- replies in the order of the requests
 * }</pre>
 */
package io.quorate.examples.kv.redis;
