/** The settings that the option {@code --set} gives to {@code sim}, {@code compare} and {@code bench}. */
package io.quorate.testkit.internal.variant;
