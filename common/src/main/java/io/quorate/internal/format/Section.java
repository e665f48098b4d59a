package io.quorate.internal.format;

/**
 * Items that a snapshot stores in blocks of one name: the content of a field, or objects of a plain class.
 *
 * @param place describes the items, for messages
 * @param items can be iterated once
 */
record Section(String name, String place, ValueFormat format, Iterable<?> items) {}
