/** Keeps the state of a replica in RocksDB. */
package io.quorate.store.rocksdb;
