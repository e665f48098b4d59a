/** Decides which tests can run on this operating system. */
package io.quorate.testkit.internal.platform;
