package dev.ironwright.invariants.induction.lemma;

/// A comparison that a lemma can require to be true or false.
///
/// @param test a Boolean term
/// @param opposite the negation of the test where it is defined
/// @param expected the value of the test that makes the atom true
/// @param costIfTrue the reluctance to use the atom positively; narrow conditions cost more,
///   because a lemma that excludes more states is more useful
record Atom(Term test, Term.Text opposite, boolean expected, int costIfTrue, int costIfFalse) {

    boolean holds(Binding binding) {
        return test.value(binding) instanceof Boolean value && value == expected;
    }

    /// Returns the atom that is true where this one is defined and false.
    Atom complement() {
        return new Atom(test, opposite, !expected, costIfFalse + 1, costIfTrue + 1);
    }

    Term.Text text(boolean value) {
        return value == expected ? test.text() : opposite;
    }

    int cost(boolean value) {
        return 2 * test.cost() + (value ? costIfTrue : costIfFalse);
    }
}
