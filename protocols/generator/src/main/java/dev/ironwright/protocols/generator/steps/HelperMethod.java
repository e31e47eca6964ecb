package dev.ironwright.protocols.generator.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A private host method generated from a helper method of a state record or action.
///
/// @param actionComponents the action components that are passed as leading arguments
/// @param droppedParameterIndexes the indexes of parameters replaced by the host's fields
/// @param methodSource the method's source
/// @param readFields the fields that it reads
/// @param modifiedFields the fields that it may modify
record HelperMethod(
        Kind kind,
        String name,
        List<String> actionComponents,
        Set<Integer> droppedParameterIndexes,
        String methodSource,
        Set<String> readFields,
        Set<String> modifiedFields) {

    enum Kind {
        /// Computes a value.
        QUERY,
        /// Modifies the host's fields.
        MUTATOR,
        /// Completes an action and returns its `Step`.
        STEP
    }

    /// Returns a copy with the given source and the fields that it reads.
    HelperMethod withSource(String newSource, Set<String> newReadFields) {
        return new HelperMethod(
                kind,
                name,
                actionComponents,
                droppedParameterIndexes,
                newSource,
                newReadFields,
                Set.of());
    }

    /// Returns a call with the given argument list, unchanged.
    String callText(String arguments) {
        return name + "(" + arguments + ")";
    }

    /// Returns a call that adds the action's components and omits the dropped arguments.
    String callText(List<String> arguments) {
        var allArguments = new ArrayList<>(actionComponents);
        for (int i = 0; i < arguments.size(); i++) {
            if (!droppedParameterIndexes.contains(i)) {
                allArguments.add(arguments.get(i));
            }
        }
        return callText(String.join(", ", allArguments));
    }
}
