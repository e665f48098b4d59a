package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the class of a state from which fields were removed. A replica skips their data when it loads an older snapshot.
 * Retire a field only after the effects and results of all commands have stopped depending on it, and never use its name
 * again.
 *
 * @since 0.2.0
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Retired {
    /**
     * The removed fields.
     *
     * @return their names in snapshots
     */
    String[] value();
}
