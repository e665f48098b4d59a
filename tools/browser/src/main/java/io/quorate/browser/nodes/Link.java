package io.quorate.browser.nodes;

/** The connection between two nodes, in both directions. The order of the names does not matter. */
public record Link(String one, String other) {
    /** Sorts the names. */
    public Link {
        if (one.compareTo(other) > 0) {
            String first = other;
            other = one;
            one = first;
        }
    }
}
