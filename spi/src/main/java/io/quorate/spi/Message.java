package io.quorate.spi;

/**
 * A message between cores: a small record, plus entries for some kinds. The runtime attaches the bytes of the entries
 * when it sends the message.
 */
public interface Message {
    /**
     * Returns the entries of the message.
     *
     * @return a range, empty for most kinds
     */
    default EntryRange entries() {
        return EntryRange.EMPTY;
    }

    /**
     * Returns the same message with other entries. The runtime calls it to attach the bytes, or to shorten the range so
     * that it fits into one frame. Every kind of message with entries must remain valid with fewer entries.
     *
     * @param entries the first entries of {@link #entries}, or all of them
     * @return the message with these entries
     */
    default Message withEntries(EntryRange entries) {
        return this;
    }

    /**
     * Tells if only members may send this message, for instance a vote or an acknowledgement. The runtime then checks
     * the sender's name and incarnation against the configuration. Other messages come from leaders and candidates. A
     * server must accept them even if its older configuration does not contain the sender yet.
     *
     * @return false if any node may send it
     */
    default boolean counts() {
        return true;
    }

    /**
     * Tells if this message may arrive a tick later, because it only announces decided entries. Unless clients or
     * learners wait at the receiver, the runtime may defer it until the next message or the next tick.
     *
     * @return false if the protocol needs the message to make progress
     */
    default boolean isDeferrable() {
        return false;
    }
}
