package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.model.Mistake;

/// The reason why a type cannot be used in states or messages: it is mutable or lacks value
/// equality.
///
/// @param violatedRule the requirement that the type violates
/// @param remedy the consequence and the fix
record TypeProblem(Mistake.Kind errorKind, String violatedRule, String remedy) {

    static TypeProblem mutableType(String remedy) {
        return new TypeProblem(
                Mistake.Kind.MUTABLE_STATE,
                "states and messages must be immutable",
                "Modifying the value would corrupt states that were already explored. " + remedy);
    }

    static TypeProblem identityEquality(String remedy) {
        return new TypeProblem(
                Mistake.Kind.IDENTITY_EQUALS,
                "states and messages must be compared by value",
                "Equal states would count as different, so the search would never end. " + remedy);
    }
}
