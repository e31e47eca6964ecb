package dev.ironwright.prover.validation;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The states that satisfy the constraints which a setup passes to `assume`, apart from the
/// limits on copies, which a proof ignores.
final class AssumedStates {

    private final Optional<StateClaims> constraints;
    private final Set<String> assumedNames;

    AssumedStates(Instance instance) {
        assumedNames =
                instance.model().claims().stream()
                        .filter(it -> it.is(Constraint.class) && !it.readsCopies())
                        .filter(it ->
                                AssumedBound.reasonFor(instance.setup(), it.record()).isPresent())
                        .map(ClaimType::name)
                        .collect(Collectors.toSet());
        constraints =
                assumedNames.isEmpty() ? Optional.empty() : Optional.of(new StateClaims(instance));
    }

    /// A state that the model cannot represent, or in which a constraint throws, is not admitted.
    boolean admit(Supplier<GlobalState> state) {
        try {
            return constraints.isEmpty()
                    || Collections.disjoint(
                            constraints.get().leavingOut(state.get()), assumedNames);
        } catch (MistakeException | IllegalArgumentException _) {
            return false;
        }
    }
}
