package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of the state that rebuilds its {@code transient} fields, such as indexes, from the stored ones. A replica
 * calls it for the empty state with which it begins, and after each load of a snapshot, before any command or read.
 *
 * <p>The method has no parameters, and each class has at most one. That of a superclass runs first. It must not change
 * stored fields, and must build exactly what the commands would have built, including the order of collections. If it throws
 * after a load, the replica applies and answers nothing until its next start.
 *
 * <p>If the state has a Kotlin delegate or a captured collection, the method may also run on a temporary copy, to check that it rebuilds
 * that data.
 *
 * @since 0.2.0
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface AfterLoad {}
