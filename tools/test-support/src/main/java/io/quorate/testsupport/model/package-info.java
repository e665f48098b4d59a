/**
 * Executable models of protocols. A model is a small program with the safety rules of a protocol, written to be read
 * beside its paper.
 *
 * <p>One model has two uses. {@link io.quorate.testsupport.model.Exploration} visits all states that the rules allow, and
 * checks each of them. {@link io.quorate.testsupport.model.ModelledCore} compares each step of a real core with the rules,
 * in every test that uses a {@link io.quorate.testkit.model.WatchedFactory}.
 */
package io.quorate.testsupport.model;
