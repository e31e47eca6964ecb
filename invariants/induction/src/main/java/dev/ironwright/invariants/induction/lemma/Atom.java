package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.protocols.HostId;

/// A comparison that a lemma can require to be true or false.
///
/// @param testTerm a Boolean term
/// @param negatedText the negation of the test where it is defined
/// @param expectedValue the value of the test that makes the atom true
/// @param costIfTrue the reluctance to use the atom positively; narrow conditions cost more,
///   because a lemma that excludes more states is more useful

record Atom(
        Term testTerm,
        Term.ExpressionText negatedText,
        boolean expectedValue,
        int costIfTrue,
        int costIfFalse) {

    boolean holds(VariableBinding binding) {
        return testTerm.evaluate(binding) instanceof Boolean value && value == expectedValue;
    }

    /// Returns the atom that is true where this one is defined and false.
    Atom complement() {
        return new Atom(testTerm, negatedText, !expectedValue, costIfFalse + 1, costIfTrue + 1);
    }

    Term.ExpressionText textFor(boolean truthValue) {
        return truthValue == expectedValue ? testTerm.text() : negatedText;
    }

    boolean comparesHosts() {
        return testTerm.arguments().stream().allMatch(it -> it.hasType(HostId.class));
    }

    int cost(boolean truthValue) {
        return 2 * testTerm.cost() + (truthValue ? costIfTrue : costIfFalse);
    }
}
