package dev.ironwright.protocols.generator.cells;

/// Thrown for a value of the model that the generated classes cannot represent.
final class UntranslatableValueException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    UntranslatableValueException(String message) {
        super(message);
    }
}
