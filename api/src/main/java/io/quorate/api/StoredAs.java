package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a renamed field of the state or of a plain class. Stored data keeps its original name, so all releases can read it. */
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
