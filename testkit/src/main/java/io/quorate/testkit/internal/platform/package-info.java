/** Decides which tests can run on this operating system, and gives them temporary directories. */
package io.quorate.testkit.internal.platform;
