package io.quorate.storage.file;

import java.io.IOException;

/**
 * Thrown if a directory has damage that no crash can cause. The storage refuses the directory, because it cannot know
 * which data is missing.
 */
public final class DamagedLogException extends IOException {
    /** The advice that ends every message about damage. */
    static final String REMEDY = " A crash cannot cause this, so nothing was changed. Do not repair it by"
            + " hand: 'quorate log inspect DIR' shows the content. While the other members serve clients, replace this"
            + " node: move this directory away, start the node again, and run on the machine of another member:"
            + " quorate admin --connect HOST:PORT reconfigure --replace NODE";

    /**
     * Creates the exception.
     *
     * @param where the file and the offset
     * @param message describes the damage with its numbers
     */
    public DamagedLogException(String where, String message) {
        super(where + ": " + message + "." + REMEDY);
    }
}
