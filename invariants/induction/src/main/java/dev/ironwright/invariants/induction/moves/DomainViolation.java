package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.protocols.Packet;

import java.util.List;

/// The reason why a step has no type-correct result.
///
/// @param outOfDomainValues the packets and variable values outside the domains; empty if the
///     step failed
public record DomainViolation(String description, List<Object> outOfDomainValues) {

    static DomainViolation of(List<Object> outOfDomainValues) {
        var prefix =
                switch (outOfDomainValues.getFirst()) {
                    case Packet<?> _ -> "the step sends ";
                    case SharedPart _ -> "the next state has ";
                    default -> "the next state is ";
                };
        return new DomainViolation(prefix + outOfDomainValues.getFirst(), outOfDomainValues);
    }

    /// Describes a value that the slots of split shared variables cannot represent.
    static DomainViolation ofChangedKeys(Object shared) {
        return new DomainViolation(
                "the step changes the length of a list or the keys of a map, to " + shared,
                List.of());
    }
}
