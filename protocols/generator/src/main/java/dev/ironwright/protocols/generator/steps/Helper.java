package dev.ironwright.protocols.generator.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A private host method generated from a helper method of a state record or action.
///
/// @param actionComponents the action components that are passed as leading arguments
/// @param droppedParameters the indexes of parameters replaced by the host's fields
/// @param text the method's source
/// @param reads the fields that it reads
/// @param changes the fields that it may modify
record Helper(
        Kind kind,
        String name,
        List<String> actionComponents,
        Set<Integer> droppedParameters,
        String text,
        Set<String> reads,
        Set<String> changes) {

    enum Kind {
        /// Computes a value.
        QUERY,
        /// Modifies the host's fields.
        MUTATOR,
        /// Completes an action and returns its `Step`.
        STEP
    }

    /// Returns a copy with the given source and the fields that it reads.
    Helper withSource(String newText, Set<String> newReads) {
        return new Helper(
                kind, name, actionComponents, droppedParameters, newText, newReads, Set.of());
    }

    /// Returns a call with the given argument list, unchanged.
    String call(String arguments) {
        return name + "(" + arguments + ")";
    }

    /// Returns a call that adds the action's components and omits the dropped arguments.
    String call(List<String> arguments) {
        var allArguments = new ArrayList<>(actionComponents);
        for (int i = 0; i < arguments.size(); i++) {
            if (!droppedParameters.contains(i)) {
                allArguments.add(arguments.get(i));
            }
        }
        return call(String.join(", ", allArguments));
    }
}
