package dev.ironwright.protocols.generator.steps;

/// Thrown when model code cannot be rewritten to use mutable fields. The generator then copies
/// the code instead.
final class UnconvertibleException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnconvertibleException(String reason) {
        super(reason, null, false, false);
    }
}
