/** The command line for operators: {@code quorate admin}, {@code config}, {@code log} and others. */
package io.quorate.cli;
