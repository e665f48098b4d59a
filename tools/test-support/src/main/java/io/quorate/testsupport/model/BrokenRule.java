package io.quorate.testsupport.model;

/**
 * Thrown by a model if a step breaks a rule of the protocol. An exploration then ignores the step. A real core that took
 * the step has a defect.
 *
 * <p>Has no stack trace, so that an exploration can throw millions of them.
 */
public final class BrokenRule extends RuntimeException {
    /**
     * Creates the exception for one rule. It can be thrown many times.
     *
     * @param rule the name of the rule, with a link to its explanation
     */
    public BrokenRule(String rule) {
        super(rule, null, false, false);
    }
}
