/** Decides which tests can run on this operating system, and gives them processes and temporary directories. */
package io.quorate.testkit.internal.platform;
