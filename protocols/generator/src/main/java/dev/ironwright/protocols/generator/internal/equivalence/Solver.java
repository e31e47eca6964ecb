package dev.ironwright.protocols.generator.internal.equivalence;

import java.util.Map;

/// Decides formulas over bit vectors and uninterpreted functions.
public interface Solver {

    /// A solver's verdict.
    ///
    /// @param values the values of the constants in a solution; empty if none was found
    record Answer(boolean isUnsatisfiable, Map<String, Long> values) {
        public static final Answer UNKNOWN = new Answer(false, Map.of());
    }

    /// Solves the declarations and assertions of an SMT-LIB script.
    Answer solve(String script);
}
