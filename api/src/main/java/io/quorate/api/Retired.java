package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the fields that were removed from a state class. A replica skips their data when loading an older snapshot. Retire a
 * field only once no command's effect or result depends on it, and never reuse its name.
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
