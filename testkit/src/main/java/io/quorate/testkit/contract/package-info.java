/**
 * Tests for implementations of the SPIs. Extend them to test your own.
 *
 * <p>They need JUnit Jupiter, which the testkit does not bring: declare {@code org.junit.jupiter:junit-jupiter} as a test
 * dependency. Each contract implements JUnit's {@code Extension}, and each class of scenarios its {@code ArgumentsProvider},
 * only so that a subclass does not compile without JUnit. Otherwise a build would skip the tests and succeed.
 */
package io.quorate.testkit.contract;
