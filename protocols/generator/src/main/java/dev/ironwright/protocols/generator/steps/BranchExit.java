package dev.ironwright.protocols.generator.steps;

import java.util.List;

/// The statement that ends a generated branch: `return`, `yield` or none.
enum BranchExit {
    RETURN,
    YIELD,
    /// A `return;` before the end of a void method.
    RETURN_VOID,
    /// No statement, at the end of a void method.
    FALL_THROUGH;

    List<String> statements(String valueText) {
        return switch (this) {
            case RETURN -> List.of("return " + valueText + ";");
            case YIELD -> List.of("yield " + valueText + ";");
            case RETURN_VOID -> List.of("return;");
            case FALL_THROUGH -> List.of();
        };
    }

    boolean hasValue() {
        return this == RETURN || this == YIELD;
    }
}
