package dev.ironwright.invariants.induction.learner;

/// A condition that a lemma can forbid, together with others.
///
/// @param cost is lower for simpler and weaker conditions, which give better lemmas
record Literal(Condition condition, int cost) {
    /// The cost of an ordinary comparison.
    static final int BASE_COST = 10;
}
