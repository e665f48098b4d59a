package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of the state that was renamed. Snapshots continue to use its first name, so all releases can read them.
 *
 * @since 0.2.0
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface StoredAs {
    /**
     * The name in snapshots.
     *
     * @return the name that the field had in its first release
     */
    String value();
}
