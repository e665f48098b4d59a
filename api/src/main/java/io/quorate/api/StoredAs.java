package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a renamed state field. Snapshots keep its original name, so all releases can read them. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface StoredAs {
    /**
     * The name in snapshots.
     *
     * @return the field's name in its first release
     */
    String value();
}
