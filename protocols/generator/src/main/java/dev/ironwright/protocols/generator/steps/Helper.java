package dev.ironwright.protocols.generator.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A private host method generated from a helper method of a state record or action.
///
/// @param given the action components that are passed as leading arguments
/// @param dropped the indexes of parameters replaced by the host's fields
/// @param text the method's source
/// @param reads the fields that it reads
/// @param changes the fields that it may modify
record Helper(
        Kind kind,
        String name,
        List<String> given,
        Set<Integer> dropped,
        String text,
        Set<String> reads,
        Set<String> changes) {

    enum Kind {
        /// Computes a value.
        ANSWERS,
        /// Brings the host into another state.
        CHANGES,
        /// Takes a step.
        STEPS
    }

    /// The same with its text, which looks at these fields.
    Helper written(String newText, Set<String> newReads) {
        return new Helper(kind, name, given, dropped, newText, newReads, Set.of());
    }

    /// A call with these arguments as written.
    String call(String arguments) {
        return name + "(" + arguments + ")";
    }

    /// A call with these arguments.
    String call(List<String> arguments) {
        var all = new ArrayList<>(given);
        for (int i = 0; i < arguments.size(); i++) {
            if (!dropped.contains(i)) {
                all.add(arguments.get(i));
            }
        }
        return call(String.join(", ", all));
    }
}
