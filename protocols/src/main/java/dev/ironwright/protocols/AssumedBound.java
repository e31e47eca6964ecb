package dev.ironwright.protocols;

import java.util.Optional;

/// A bound that is part of the modelled system, so that liveness results may rely on it.
///
/// @param constraint a [Constraint] or [StepConstraint]; empty for the last tick of the clocks
/// @param reason the assumption in words, printed with the verdict
public record AssumedBound(Optional<Class<? extends Claim>> constraint, String reason)
        implements Assumption {

    public AssumedBound {
        if (reason.isBlank()) {
            throw new IllegalArgumentException(
                    "an assumption has no text; describe what is assumed");
        }
        constraint.ifPresent(AssumedBound::requireConstraint);
    }

    private static void requireConstraint(Class<?> constraintClass) {
        if (!constraintClass.isRecord()
                || !(Constraint.class.isAssignableFrom(constraintClass)
                        || StepConstraint.class.isAssignableFrom(constraintClass))) {
            throw new IllegalArgumentException(
                    constraintClass.getSimpleName()
                            + " cannot be assumed; name a Constraint or StepConstraint record");
        }
    }

    /// Returns the reason for which a setup assumes a constraint, if it does.
    public static Optional<String> reasonFor(Setup setup, Class<?> constraint) {
        return findReason(setup, Optional.of(constraint));
    }

    /// Returns the reason for which a setup assumes that time ends, if it does.
    public static Optional<String> reasonForLastTick(Setup setup) {
        return findReason(setup, Optional.empty());
    }

    private static Optional<String> findReason(Setup setup, Optional<?> constraint) {
        return setup.assumptionsOfType(AssumedBound.class).stream()
                .filter(bound -> bound.constraint.equals(constraint))
                .map(AssumedBound::reason)
                .findFirst();
    }
}
