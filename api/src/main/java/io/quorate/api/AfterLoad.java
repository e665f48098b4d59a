package io.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that rebuilds an in-memory state's {@code transient} fields, such as indexes, from its stored fields. A
 * replica calls it on the initial empty state and after loading each snapshot, before any command or read.
 *
 * <p>The state's class and each superclass may have one such instance method, without parameters. A superclass's method runs
 * first. The method must not modify stored fields, and must build exactly what the commands would have built, including
 * collection order. If it throws after a load, the replica stops applying and answering until it is restarted.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface AfterLoad {}
