/** The parts that the rules before and after the marker both use. They depend on neither rule. */
package io.quorate.internal.verdict.shared;
