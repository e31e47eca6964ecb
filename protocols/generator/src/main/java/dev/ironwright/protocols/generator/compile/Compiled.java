package dev.ironwright.protocols.generator.compile;

import java.util.List;
import java.util.Map;

/// The result of an in-memory compilation.
///
/// @param classes the bytecode by binary class name; empty if there are errors
public record Compiled(Map<String, byte[]> classes, List<Fault> errors, List<Fault> warnings) {

    public Compiled {
        classes = Map.copyOf(classes);
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
    }

    /// A compiler error or warning.
    ///
    /// @param line the line number starting at 1, or 0 if unknown
    public record Fault(String path, int line, String message) {

        @Override
        public String toString() {
            return path + ":" + line + ": " + message;
        }
    }
}
