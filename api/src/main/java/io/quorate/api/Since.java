package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record component, an enum constant or a plain class's field that a later application version added. Older releases
 * cannot read a command that uses it, so that command requires this version, as if the version had added it.
 *
 * <p>A component counts as unused while it has its <em>default</em>: 0 or false for a primitive, empty for a collection or
 * {@code Optional}, and null otherwise. {@code ""}, an {@code Integer} of 0 and a null list are not defaults. In older data,
 * the component has its default. The same holds for a field, whatever its initializer says. Commands must leave the field at its
 * default until its version is in force, so give it no other initial value.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Since {
    /**
     * The application version.
     *
     * @return a number passed to {@link StateMachine#version(int)}
     */
    int value();
}
