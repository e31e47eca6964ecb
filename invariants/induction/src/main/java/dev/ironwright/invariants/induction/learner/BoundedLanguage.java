package dev.ironwright.invariants.induction.learner;

import java.util.List;
import java.util.function.Predicate;

/// The lemmas that one stage of bounded induction may use.
///
/// @param maxComponents counts an element instead of the component that holds it
/// @param allowsArithmetic whether to allow comparisons that often hold by accident
/// @param allowsEvidence whether a lemma may say that hosts or packets exist
/// @param isAllowed tests each predicate
public record BoundedLanguage(
        int maxComponents,
        boolean allowsArithmetic,
        boolean allowsEvidence,
        List<ValueDomain> domains,
        Predicate<Expression> isAllowed) {}
