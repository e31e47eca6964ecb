package dev.ironwright.protocols.generator.steps;

import java.util.List;

/// The statement that ends a generated branch: `return`, `yield` or none.
enum Exit {
    RETURN,
    YIELD,
    /// A `return;` before the end of a void method.
    RETURN_VOID,
    /// No statement, at the end of a void method.
    FALL_THROUGH;

    List<String> statements(String value) {
        return switch (this) {
            case RETURN -> List.of("return " + value + ";");
            case YIELD -> List.of("yield " + value + ";");
            case RETURN_VOID -> List.of("return;");
            case FALL_THROUGH -> List.of();
        };
    }

    boolean hasValue() {
        return this == RETURN || this == YIELD;
    }
}
